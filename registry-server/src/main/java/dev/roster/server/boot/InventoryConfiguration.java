package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.inventory.AgentInventory;
import dev.roster.server.inventory.ProtocolClients;
import dev.roster.server.inventory.ProtocolInventory;
import dev.roster.server.inventory.ProtocolInventory.Listener;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.job.Job;
import dev.roster.server.kubernetes.ControllerReports;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.settings.ProtocolProperties;
import dev.roster.server.store.Store;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The lists of protocol clients, agents and controllers. A member without protocols responds too, with an empty list. */
@Configuration(proxyBeanMethods = false)
@Import({ProtocolClients.class, AgentInventory.class})
class InventoryConfiguration {

    @Bean
    ProtocolReaders protocolReaders(ProtocolClients clients, Peers peers) {
        return new ProtocolReaders(clients.reads(), peers);
    }

    @Bean
    ProtocolInventory protocolInventory(Peers peers, ClusterView cluster, ProtocolClients clients,
            Optional<Ports> ports,
            ProtocolProperties properties) {
        return new ProtocolInventory(peers, cluster,
                () -> ports.map(open -> listeners(open, properties)).orElse(List.of()), clients);
    }

    @Bean
    ControllerReports controllerReports(Store store, InstantSource clock, SecureRandom random) {
        return new ControllerReports(store, clock, random);
    }

    @Bean
    Job silentControllersJob(ControllerReports reports) {
        return Job.every("silent-controllers", Duration.ofSeconds(2), reports::markSilent).leaderOnly();
    }

    private static List<Listener> listeners(Ports ports, ProtocolProperties properties) {
        List<Listener> listeners = new ArrayList<>();
        properties.protocols().forEach((protocol, settings) -> ports.url(protocol)
                .ifPresent(url -> listeners.add(new Listener(protocol.label(), settings.namespace(),
                        ports.numbers(protocol), url.toString(), ports.hasTls() && protocol != Protocol.DNS))));
        return listeners;
    }
}
