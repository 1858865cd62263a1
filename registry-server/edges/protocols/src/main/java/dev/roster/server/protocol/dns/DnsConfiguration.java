package dev.roster.server.protocol.dns;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.plugin.ConditionalOnProtocol;
import dev.roster.server.protocol.plugin.NamedQueries;
import dev.roster.server.protocol.plugin.SharedSettings;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.security.Caller;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;

/** Services and nodes by DNS. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol(Protocol.DNS)
class DnsConfiguration {

    private static final Logger log = LoggerFactory.getLogger("roster.start");

    @Bean
    Zone dnsZone(DnsProperties dns, SharedSettings shared, RegistryIndexes indexes, Ports ports,
            Optional<NamedQueries> queries, CatchUp gate) {
        NamespaceName namespace = new NamespaceName(dns.namespace());
        RegistryIndex index = indexes.of(namespace);
        Caller asker = dns.caller();
        return new Zone(dns.rules(shared.datacenter()), () -> whileServing(gate, index).recent(asker),
                () -> ports.url(Protocol.DNS).map(URI::getHost), ThreadLocalRandom::current,
                name -> queries.flatMap(all -> whileServing(gate, all).run(asker, namespace, name)));
    }

    @Bean
    Routes dnsRoutes(Zone zone, DnsProperties dns, CallPipelines gates, MeterRegistry meters) {
        log.info("DNS answers only {} (roster.protocol.dns.networks)",
                dns.networks().isEmpty() ? "loopback" : String.join(", ", dns.networks()));
        CallPipeline pipeline = gates.of(Protocol.DNS);
        return new NameServer(zone, Forwarders.at(dns.forwarderSockets()),
                new DnsClientLimits(dns.ranges(), dns.udpRate(), System::nanoTime),
                pipeline::problem, from -> pipeline.noteClient(Caller.ANONYMOUS, from.getHostAddress()), meters)
                .routes();
    }

    /** Queries bypass the pipeline, which would reject them. A resolver asks its next server after {@code SERVFAIL}. */
    private static <T> T whileServing(CatchUp gate, T source) {
        gate.requireServing();
        return source;
    }
}
