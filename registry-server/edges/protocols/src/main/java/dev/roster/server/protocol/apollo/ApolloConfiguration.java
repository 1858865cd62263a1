package dev.roster.server.protocol.apollo;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.config.ItemSignals;
import dev.roster.server.config.apollo.AccessKeys;
import dev.roster.server.config.apollo.ApolloConfigs;
import dev.roster.server.config.apollo.ApolloNamespaces;
import dev.roster.server.config.apollo.ApolloReleases;
import dev.roster.server.cpu.FairCpuExecutor;
import dev.roster.server.job.Job;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.ClientUrls;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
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
    OpenApiHandler apolloOpenApi(CallPipelines gates, ApolloNamespaces namespaces, ApolloReleases releases,
            FairCpuExecutor heavy, ApolloProperties properties) {
        return new OpenApiHandler(gates.of(Protocol.APOLLO), new OpenApiCalls(namespaces, releases), heavy,
                properties.environment());
    }

    @Bean
    Routes apolloRoutes(CallPipelines gates, ApolloConfigs configs, AccessKeys keys, ItemSignals signals,
            ClientUrls apolloClientUrls, OpenApiHandler openApi,
            ClusterView cluster, FairCpuExecutor heavy, InstantSource clock) {
        ThreadFactory readers = Thread.ofVirtual().name("apollo-poll").factory();
        Notifications notifications = new Notifications(configs, signals, task -> readers.newThread(task).start());
        return new Routes(Protocol.APOLLO, List.of(),
                Map.of("/openapi/v1", openApi, "/", new ApolloHandler(gates.of(Protocol.APOLLO),
                        new Signatures(keys, clock), configs, notifications,
                        () -> apolloClientUrls.of(cluster.state().members()), heavy)));
    }
}
