package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.CallPipelines;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.dns.DnsClientLimits;
import dev.roster.server.protocol.dns.Forwarders;
import dev.roster.server.protocol.dns.NameServer;
import dev.roster.server.protocol.dns.Zone;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistryIndexes;
import dev.roster.server.security.Caller;
import dev.roster.server.settings.DnsProperties;
import dev.roster.server.settings.ProtocolProperties;
import io.micrometer.core.instrument.MeterRegistry;
import java.net.URI;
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
    Zone dnsZone(ProtocolProperties properties, RegistryIndexes indexes, Ports ports) {
        DnsProperties dns = properties.dns();
        RegistryIndex index = indexes.of(new NamespaceName(dns.namespace()));
        Caller asker = dns.caller();
        return new Zone(dns.rules(properties.consul().datacenter()), () -> index.recent(asker),
                () -> ports.url(Protocol.DNS).map(URI::getHost), ThreadLocalRandom::current);
    }

    @Bean
    Routes dnsRoutes(Zone zone, ProtocolProperties properties, CallPipelines gates, MeterRegistry meters) {
        DnsProperties dns = properties.dns();
        log.info("DNS answers only {} (roster.protocol.dns.networks)",
                dns.networks().isEmpty() ? "loopback" : String.join(", ", dns.networks()));
        return new NameServer(zone, Forwarders.at(dns.forwarderSockets()),
                new DnsClientLimits(dns.ranges(), dns.udpRate(), System::nanoTime),
                gates.of(Protocol.DNS)::problem, meters).routes();
    }
}
