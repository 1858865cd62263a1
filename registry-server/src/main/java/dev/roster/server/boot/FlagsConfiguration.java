package dev.roster.server.boot;

import dev.roster.server.job.Job;
import dev.roster.server.rollout.flags.CompiledSets;
import dev.roster.server.rollout.flags.FlagCatalog;
import dev.roster.server.rollout.flags.FlagEvaluator;
import dev.roster.server.rollout.flags.FlagSwitch;
import dev.roster.server.rollout.flags.FlagUses;
import java.time.Duration;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Feature flags. */
@Configuration(proxyBeanMethods = false)
@Import({CompiledSets.class, FlagUses.class, FlagCatalog.class, FlagSwitch.class, FlagEvaluator.class})
class FlagsConfiguration {

    @Bean
    Job flagUsesJob(FlagUses uses) {
        return Job.every("flag-uses", Duration.ofSeconds(30), uses::store).atStop(uses::store);
    }
}
