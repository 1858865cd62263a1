package dev.roster.server.settings;

import dev.roster.server.argument.AddressRange;
import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.protocol.AnonymousAccess;
import dev.roster.server.protocol.AuditDetail;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.apollo.ApolloProperties;
import dev.roster.server.protocol.config.ConfigProperties;
import dev.roster.server.protocol.consul.ConsulProperties;
import dev.roster.server.protocol.dns.DnsProperties;
import dev.roster.server.protocol.etcd.EtcdProperties;
import dev.roster.server.protocol.eureka.EurekaProperties;
import dev.roster.server.protocol.nacos.NacosProperties;
import dev.roster.server.protocol.plugin.PortProperties;
import dev.roster.server.protocol.zookeeper.ZooKeeperProperties;
import dev.roster.server.security.Role;
import jakarta.validation.Valid;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.NestedConfigurationProperty;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.core.env.Environment;
import org.springframework.util.unit.DataSize;
import org.springframework.validation.annotation.Validated;

/**
 * Protocols of other systems, for their own clients.
 *
 * @param enabled Protocols that this member speaks, each on a port of its own on {@code server.address}: {@code etcd},
 *     {@code eureka}, {@code config}, {@code consul}, {@code dns}, {@code nacos}, {@code zookeeper}, {@code apollo}.
 * @param portOffset Added to the port of each protocol, for several members on one machine.
 * @param advertisedHost Name or address by which clients reach this member, for those that ask for the members. By
 *     default {@code server.address}; if that is all addresses, the host by which the other members know this one, or
 *     the name of the machine.
 * @param anonymousRole Role of clients without credentials in the namespace of their protocol, at most {@code editor}.
 * @param anonymousNetworks Networks from which clients get in without credentials, such as {@code 10.0.0.0/8}. Needed
 *     for the anonymous role when the server listens beyond loopback.
 * @param audit Audit detail for ordinary writes: {@code summary} or {@code every}.
 * @param maxConnections Maximum number of connections to all these ports together. One address may have half of them.
 *     By default one for each 56 KB of heap and at least 10,000, as far as the limit of open files allows.
 * @param maxMemory Maximum memory that requests and unsent responses hold together, {@code 64MB} or more. By default an
 *     eighth of the heap.
 * @param threads Number of threads that serve connections. By default one per core.
 * @param etcd Clients of etcd, v3 and v2.
 * @param eureka Clients of Eureka.
 * @param config Clients of Spring Cloud Config.
 * @param consul Clients of Consul.
 * @param dns Resolvers that ask by DNS.
 * @param nacos Clients of Nacos.
 * @param zookeeper Clients of ZooKeeper.
 * @param apollo Clients of Apollo.
 */
@Validated
@ConfigurationProperties("roster.protocol")
public record ProtocolProperties(@DefaultValue List<String> enabled,
        @DefaultValue("0") @Min(0) @Max(65535) int portOffset, @Nullable String advertisedHost,
        @DefaultValue("none") Role anonymousRole,
        @DefaultValue List<String> anonymousNetworks, @DefaultValue("summary") AuditDetail audit,
        @Min(2) @Nullable Integer maxConnections, @Nullable DataSize maxMemory,
        @Min(1) @Max(256) @Nullable Integer threads,
        @DefaultValue @Valid @NestedConfigurationProperty EtcdProperties etcd,
        @DefaultValue @Valid @NestedConfigurationProperty EurekaProperties eureka,
        @DefaultValue @Valid @NestedConfigurationProperty ConfigProperties config,
        @DefaultValue @Valid @NestedConfigurationProperty ConsulProperties consul,
        @DefaultValue @Valid @NestedConfigurationProperty DnsProperties dns,
        @DefaultValue @Valid @NestedConfigurationProperty NacosProperties nacos,
        @DefaultValue @Valid @NestedConfigurationProperty ZooKeeperProperties zookeeper,
        @DefaultValue @Valid @NestedConfigurationProperty ApolloProperties apollo) {

    /** Room for the largest answer, twice. */
    private static final DataSize MIN_MEMORY = DataSize.ofMegabytes(64);

    public ProtocolProperties {
        enabled = enabled.stream().filter(name -> !name.isBlank()).toList();
        anonymousNetworks = List.copyOf(anonymousNetworks);
        anonymousNetworks.forEach(ProtocolProperties::network);
        if (anonymousRole == Role.ADMIN) {
            throw new IllegalArgumentException("anonymous-role is admin, expected none, reader, application or editor");
        }
        if (maxMemory != null && maxMemory.compareTo(MIN_MEMORY) < 0) {
            throw new IllegalArgumentException("max-memory is " + maxMemory + ", expected 64MB or more");
        }
    }

    /** Reads them before there are beans. */
    public static ProtocolProperties of(Environment environment) {
        return Binder.get(environment).bindOrCreate("roster.protocol", ProtocolProperties.class);
    }

    /**
     * Returns the protocols that are switched on, with their settings.
     *
     * @throws StartRefusedException if a name is that of none
     */
    public Map<Protocol, PortProperties> protocols() {
        Map<Protocol, PortProperties> protocols = new EnumMap<>(Protocol.class);
        for (String name : enabled) {
            Protocol protocol = named(name);
            protocols.put(protocol, switch (protocol) {
                case ETCD -> etcd;
                case EUREKA -> eureka;
                case CONFIG -> config;
                case CONSUL -> consul;
                case DNS -> dns;
                case NACOS -> nacos;
                case ZOOKEEPER -> zookeeper;
                case APOLLO -> apollo;
            });
        }
        return protocols;
    }

    /** Returns what clients without credentials may do. */
    public AnonymousAccess anonymous() {
        return new AnonymousAccess(anonymousRole, anonymousNetworks.stream().map(ProtocolProperties::network).toList());
    }

    /** Returns the memory for connections, beside a heap of this size. */
    public long memoryBytes(long heap) {
        return maxMemory == null ? Math.max(MIN_MEMORY.toBytes(), heap / 8) : maxMemory.toBytes();
    }

    private static Protocol named(String name) {
        return Stream.of(Protocol.values()).filter(protocol -> protocol.label().equalsIgnoreCase(name)).findFirst()
                .orElseThrow(() -> new StartRefusedException(
                        "roster.protocol.enabled names " + name + ", which is not a supported protocol.",
                        "Name only these: "
                                + Stream.of(Protocol.values()).map(Protocol::label).collect(Collectors.joining(", "))
                                + "."));
    }

    private static AddressRange network(String text) {
        try {
            return AddressRange.parse(text);
        } catch (IllegalArgumentException e) {
            // Without its cause, since the report of a failed start shows only the innermost one.
            throw new IllegalArgumentException(
                    "anonymous-networks has " + text + ", expected a range of addresses such as 10.0.0.0/8");
        }
    }
}
