package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.ConfigSecrets;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.apollo.AccessKeys;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.secret.SecretVault;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.job.Job;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.ClientUrls;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.apollo.ApolloHandler;
import dev.roster.server.protocol.apollo.Notifications;
import dev.roster.server.protocol.apollo.Signatures;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Configuration for Apollo's clients. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.APOLLO)
class ApolloConfiguration {

    @Bean(initMethod = "open")
    ClientUrls apolloClientUrls(Peers peers, Ports ports) {
        return new ClientUrls(Protocol.APOLLO.label(), peers, () -> ports.url(Protocol.APOLLO));
    }

    @Bean
    Job apolloClientUrlJob(ClientUrls apolloClientUrls) {
        return Job.every("apollo-client-urls", Duration.ofSeconds(2), apolloClientUrls::refresh);
    }

    @Bean
    AccessKeys apolloAccessKeys(Store store, SecretVault vault, ProtocolProperties protocols) {
        return new AccessKeys(store, vault, new NamespaceName(protocols.apollo().keysNamespace()));
    }

    @Bean
    ApolloConfigs apolloConfigs(Store store, ConfigSecrets secrets, AccessKeys keys, CallPipelines gates) {
        return new ApolloConfigs(store, secrets, keys, gates.of(Protocol.APOLLO).namespace());
    }

    @Bean
    Routes apolloRoutes(CallPipelines gates, ApolloConfigs configs, AccessKeys keys, ItemSignals signals,
            ClientUrls apolloClientUrls,
            ClusterView cluster, FairCpuExecutor heavy, InstantSource clock) {
        ThreadFactory readers = Thread.ofVirtual().name("apollo-poll").factory();
        Notifications notifications = new Notifications(configs, signals, task -> readers.newThread(task).start());
        return new Routes(Protocol.APOLLO, List.of(), Map.of("/", new ApolloHandler(gates.of(Protocol.APOLLO),
                new Signatures(keys, clock), configs, notifications,
                () -> apolloClientUrls.of(cluster.state().members()), heavy)));
    }
}
