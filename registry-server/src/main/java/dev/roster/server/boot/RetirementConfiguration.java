package dev.roster.server.boot;

import dev.roster.server.deletion.Deletions;
import dev.roster.server.job.Job;
import dev.roster.server.retirement.Comebacks;
import dev.roster.server.retirement.Onboardings;
import dev.roster.server.retirement.Retirements;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The beginning and the end of an application's life. */
@Configuration(proxyBeanMethods = false)
@Import({Onboardings.class, Retirements.class, Comebacks.class})
class RetirementConfiguration {
    @Bean
    Job retiredApplicationsJob(Retirements retirements, Deletions rule) {
        return Job.every("retired-applications", Collections.min(List.of(rule.restorableFor(), Duration.ofMinutes(1))),
                retirements::removeExpired).leaderOnly();
    }
}
