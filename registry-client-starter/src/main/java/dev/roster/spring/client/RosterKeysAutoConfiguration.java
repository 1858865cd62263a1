package dev.roster.spring.client;

import dev.roster.client.KeyOperations;
import dev.roster.client.RosterClient;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/** The keys of the client's namespace. Nothing is asked of the server before they are used. */
@AutoConfiguration(after = RosterClientAutoConfiguration.class)
@ConditionalOnSingleCandidate(RosterClient.class)
public final class RosterKeysAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    KeyOperations rosterKeys(RosterClient client) {
        return client.keys();
    }
}
