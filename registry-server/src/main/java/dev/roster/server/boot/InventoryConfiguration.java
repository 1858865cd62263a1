package dev.roster.server.boot;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.inventory.AgentInventory;
import dev.roster.server.inventory.ProtocolClients;
import dev.roster.server.inventory.ProtocolInventory;
import dev.roster.server.inventory.ProtocolInventory.Listener;
import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.Ports;
import dev.roster.server.settings.ProtocolProperties;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** The lists of protocol clients and agents. A member without protocols responds too, with an empty list. */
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

    private static List<Listener> listeners(Ports ports, ProtocolProperties properties) {
        List<Listener> listeners = new ArrayList<>();
        properties.protocols().forEach((protocol, settings) -> ports.url(protocol)
                .ifPresent(url -> listeners.add(new Listener(protocol.label(), settings.namespace(),
                        ports.numbers(protocol), url.toString(), ports.hasTls() && protocol != Protocol.DNS))));
        return listeners;
    }
}
