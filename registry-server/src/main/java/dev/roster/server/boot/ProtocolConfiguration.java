package dev.roster.server.boot;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.cluster.Peers;
import dev.roster.server.protocol.Gates;
import dev.roster.server.protocol.KnownCallers;
import dev.roster.server.protocol.LastingCalls;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.ProtocolAudit;
import dev.roster.server.protocol.TicketKeys;
import dev.roster.server.protocol.port.Connections;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.protocol.port.Routes;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Authenticator;
import dev.roster.server.security.CallerResolver;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.security.Tickets;
import dev.roster.server.security.TokenUses;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.settings.RosterProperties;
import dev.roster.server.store.Store;
import dev.roster.server.trust.ServerCertificate;
import dev.roster.server.web.BodyBudget;
import dev.roster.server.web.CatchUp;
import dev.roster.server.web.ConcurrencyLimits;
import dev.roster.server.web.ProblemTable;
import dev.roster.server.web.RevisionSource;
import io.micrometer.core.instrument.MeterRegistry;
import io.netty.util.concurrent.DefaultThreadFactory;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.springframework.boot.web.server.autoconfigure.ServerProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** What all foreign protocols stand on. Each adds its {@link Routes} in a configuration of its own. */
@Configuration(proxyBeanMethods = false)
@ConditionalOnProtocol
class ProtocolConfiguration {

    @Bean(initMethod = "open")
    TicketKeys ticketKeys(Peers peers, SecureRandom random, InstantSource clock) {
        return new TicketKeys(peers, random, clock);
    }

    @Bean
    Tickets tickets(Store store, CallerResolver callers, TicketKeys keys, InstantSource clock) {
        return new Tickets(store, callers, keys, clock);
    }

    @Bean
    KnownCallers knownCallers(Tickets tickets, Authenticator authenticator, ProtocolProperties properties,
            RevisionSource revisions) {
        return new KnownCallers(tickets.over(authenticator), properties.anonymous(), revisions);
    }

    @Bean
    LastingCalls lastingCalls(RosterProperties properties, Reauthorization reauthorization, MeterRegistry meters) {
        return new LastingCalls(properties.watch().maxStreams(), reauthorization, meters);
    }

    @Bean
    ProtocolAudit protocolAudit(AuditLog log, ProtocolProperties properties) {
        return new ProtocolAudit(log, properties.audit());
    }

    /** Stops before the tasks that store the audit log. */
    @Bean
    Ticker protocolAuditTicker(ProtocolAudit audit) {
        return new Ticker("protocol-audit", audit::sumUp, Duration.ofMinutes(1), audit::sumUp, 1);
    }

    @Bean
    Gates gates(ProtocolProperties properties, KnownCallers callers, ConcurrencyLimits concurrency, BodyBudget bodies,
            LastingCalls lasting,
            ProtocolAudit audit, TokenUses uses,
            ProblemTable problems, CatchUp catchUp, MeterRegistry meters) {
        Map<Protocol, NamespaceName> namespaces = new EnumMap<>(Protocol.class);
        properties.protocols()
                .forEach((protocol, listener) -> namespaces.put(protocol, new NamespaceName(listener.namespace())));
        return new Gates(namespaces,
                new Gates.Parts(callers, concurrency, bodies, lasting, audit, uses, problems, catchUp,
                        Thread::startVirtualThread,
                        meters));
    }

    @Bean
    Ticker gateTicker(Gates gates) {
        return new Ticker("gate-ticker", gates::review, Duration.ofSeconds(1));
    }

    @Bean
    Connections protocolConnections(ProtocolProperties properties, MeterRegistry meters) {
        return new Connections(properties.maxConnections(), properties.memoryBytes(Runtime.getRuntime().maxMemory()),
                meters);
    }

    @Bean
    Ticker connectionTicker(Connections connections) {
        return new Ticker("connection-ticker", connections::relieve, Duration.ofSeconds(5));
    }

    @Bean
    Ports ports(Connections connections, ProtocolProperties properties, ServerCertificate serverCertificate,
            Environment environment) {
        return new Ports(connections,
                ProtectedMode.hasTls(environment) ? serverCertificate::newEngine : null,
                Objects.requireNonNullElse(properties.threads(), Runtime.getRuntime().availableProcessors()),
                new DefaultThreadFactory("protocol", true));
    }

    @Bean
    ProtocolPorts protocolPorts(Ports ports, LastingCalls lasting, List<Routes> routes, ProtocolProperties properties,
            RosterProperties roster,
            ServerProperties server, Environment environment) {
        return new ProtocolPorts(ports, lasting, routes, ProtocolPorts.addresses(properties, server.getAddress(),
                roster.cluster(), ProtectedMode.hasTls(environment)));
    }
}
