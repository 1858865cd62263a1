package dev.roster.spring.client;

import dev.roster.client.KeyOperations;
import dev.roster.client.RosterClient;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnMissingBean;
import org.springframework.boot.autoconfigure.condition.ConditionalOnSingleCandidate;
import org.springframework.context.annotation.Bean;

/** Auto-configures access to the keys of the client's namespace. The server is not called until first use. */
@AutoConfiguration(after = RosterClientAutoConfiguration.class)
@ConditionalOnSingleCandidate(RosterClient.class)
public final class RosterKeysAutoConfiguration {

    @Bean
    @ConditionalOnMissingBean
    KeyOperations rosterKeys(RosterClient client) {
        return client.keys();
    }
}
