package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.feed.Namespaces;
import dev.roster.server.job.Job;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.nacos.Calls;
import dev.roster.server.protocol.nacos.NamespaceEndpoints;
import dev.roster.server.protocol.nacos.Tenants;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.registry.InstanceHealth;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.ServiceDefinitions;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.security.Reauthorization;
import io.micrometer.core.instrument.MeterRegistry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.channels.DatagramChannel;
import java.time.Duration;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Nacos' naming service. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.NACOS)
class NacosNamingConfiguration {
    private static final Duration PAUSE = Duration.ofSeconds(3);

    @Bean
    Lookups nacosLookups(RegistryIndexes indexes, Namespaces namespaces, CallPipelines gates) {
        return new Lookups(indexes, namespaces, gates.of(Protocol.NACOS));
    }

    @Bean
    Registrants nacosRegistrants(ServiceCatalog catalog, CallPipelines gates, MeterRegistry meters) {
        return new Registrants(catalog, gates.of(Protocol.NACOS), Thread::startVirtualThread, meters);
    }

    /** Only for sending UDP notifications. */
    @Bean
    DatagramChannel nacosPushChannel(SharedSettings shared) throws IOException {
        return DatagramChannel.open().bind(new InetSocketAddress(shared.address(), 0));
    }

    @Bean
    UdpSubscribers nacosUdpSubscribers(Lookups lookups, Reauthorization reauthorization,
            DatagramChannel nacosPushChannel) {
        return new UdpSubscribers(lookups, reauthorization, nacosPushChannel::send, lane("nacos-udp"),
                System::nanoTime);
    }

    @Bean
    Job nacosNamingJob(Registrants registrants, UdpSubscribers subscribers) {
        return Job.every("nacos-naming", PAUSE, () -> {
            subscribers.sweep();
            registrants.renew();
        });
    }

    @Bean
    Calls nacosNamingRpcs(ServiceCatalog catalog, Registrants registrants, Lookups lookups) {
        return new NamingRpcs(catalog, registrants, lookups);
    }

    @Bean
    Calls nacosCatalogWatches(Lookups lookups) {
        return new CatalogWatches(lookups, lane("nacos-catalog"));
    }

    @Bean
    Calls nacosInstanceEndpoints(ServiceCatalog catalog, InstanceHealth health, Lookups lookups,
            UdpSubscribers subscribers) {
        return new InstanceEndpoints(catalog, health, lookups, subscribers);
    }

    @Bean
    Calls nacosServiceEndpoints(ServiceDefinitions definitions, Lookups lookups) {
        return new ServiceEndpoints(definitions, lookups);
    }

    @Bean
    Calls nacosPrometheusEndpoints(Lookups lookups, Namespaces namespaces) {
        return new PrometheusEndpoints(lookups, namespaces);
    }

    @Bean
    Calls nacosNamespaceEndpoints(Namespaces namespaces, Tenants tenants) {
        return new NamespaceEndpoints(namespaces, tenants, UUID::randomUUID);
    }

    /** Its thread ends when idle. The queue is bounded by the subscriptions and calls, each with one task at most. */
    private static Executor lane(String name) {
        return new ThreadPoolExecutor(0, 1, 1, TimeUnit.MINUTES, new LinkedBlockingQueue<>(),
                Thread.ofPlatform().daemon().name(name).factory());
    }
}
