package dev.roster.server.boot;

import dev.roster.server.config.reference.StoreClient;
import dev.roster.server.lockout.RejectedSignIns;
import dev.roster.server.settings.RosterProperties;
import java.time.InstantSource;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** The clients of external secret stores. */
@Configuration(proxyBeanMethods = false)
class SecretStoreClientsConfiguration {

    @Bean
    StoreClient.Factory storeClients(RosterProperties properties, RejectedSignIns rejections, InstantSource clock) {
        return properties.secrets().clients(System.getenv(), rejections, clock);
    }
}
