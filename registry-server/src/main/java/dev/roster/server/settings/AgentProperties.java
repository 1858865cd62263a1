package dev.roster.server.settings;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.instance.Endpoint;
import java.net.InetAddress;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * The agent. A server reads none of this.
 *
 * @param servers Addresses of the servers, such as {@code https://roster-1:7400}. The agent needs at least one.
 * @param caFile CA certificates (PEM) that the agent trusts with the servers; by default the JDK's truststore.
 * @param address Address on which the agent listens, on all its ports.
 * @param port Port on which the agent serves the API; 0 picks a free port.
 * @param tokenFile File with the agent's own token, for DNS, registration and rendered files. It also reports on Consul services whose own token is denied or unknown. It is never used for a caller.
 * @param anonymousTokenFile File with the token that the agent adds to requests from this host that have no credentials.
 * @param namespace Namespace of the agent's definitions, containers and templates, where they name none.
 * @param host Address or name by which other machines reach the instances that the agent registers. By default the address from which it
 *     reaches the servers.
 * @param dns Whether the agent serves DNS, as configured below {@code roster.protocol.dns}.
 * @param services Folder with definitions of the instances that the agent registers.
 * @param dockerSocket Unix socket of the Docker engine whose labelled containers the agent registers.
 * @param files Folder with definitions of the files that the agent renders.
 */
@ConfigurationProperties(prefix = "roster.agent", ignoreUnknownFields = false)
public record AgentProperties(@DefaultValue List<URI> servers, @Nullable String caFile,
        @DefaultValue("127.0.0.1") InetAddress address,
        @DefaultValue("7400") int port, @Nullable String tokenFile, @Nullable String anonymousTokenFile,
        @DefaultValue("default") String namespace, @Nullable String host, @DefaultValue("false") boolean dns,
        @Nullable String services,
        @Nullable String dockerSocket, @Nullable String files, @DefaultValue Cache cache, @DefaultValue Consul consul,
        @DefaultValue Etcd etcd) {

    private static final int MAX_PORT = 65_535;

    public AgentProperties {
        servers = servers.stream().map(AgentProperties::checked).distinct().toList();
        checkPort(port);
        try {
            var _ = new NamespaceName(namespace);
            if (host != null) {
                var _ = new Endpoint(host, MAX_PORT, false, Map.of());
            }
        } catch (InvalidArgumentException e) {
            // Without its cause, since the report of a failed start shows only the innermost one.
            throw new IllegalArgumentException(e.field() + " is " + e.value() + ", expected " + e.expected());
        }
    }

    /** Returns the URLs of a protocol port: those given, or else the servers with the protocol's default port. */
    public List<URI> serversOr(List<URI> given, int defaultPort) {
        return given.isEmpty()
                ? servers.stream()
                        .map(server -> URI.create(server.getScheme() + "://" + server.getHost() + ":" + defaultPort))
                        .distinct().toList()
                : given;
    }

    private static void checkPort(int port) {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port is " + port + ", expected 0 to " + MAX_PORT);
        }
    }

    private static URI checked(URI server) {
        if (!List.of("http", "https").contains(String.valueOf(server.getScheme())) || server.getHost() == null
                || server.getUserInfo() != null || server.getQuery() != null || server.getFragment() != null) {
            throw new IllegalArgumentException("servers has " + server.toString().replaceFirst("[^/]*@", "***@")
                    + ", expected a URL without credentials, such as https://roster-1:7400");
        }
        return URI.create(server.toString().replaceFirst("/+$", ""));
    }

    /**
     * The agent as a local Consul agent.
     *
     * @param enabled Whether the agent stands in for a local Consul agent. The servers must serve the protocol consul.
     * @param port Port on which the agent serves Consul's clients; 0 picks a free port.
     * @param servers URLs of the servers' Consul ports. By default those of {@code roster.agent.servers} with port 8500.
     */
    public record Consul(@DefaultValue("false") boolean enabled, @DefaultValue("8500") int port,
            @DefaultValue List<URI> servers) {

        public static final int DEFAULT_PORT = 8500;

        public Consul {
            checkPort(port);
            servers = servers.stream().map(AgentProperties::checked).distinct().toList();
        }
    }

    /**
     * The agent as an etcd proxy.
     *
     * @param enabled Whether the agent stands in for an etcd proxy. The servers must serve the protocol etcd.
     * @param port Port on which the agent serves etcd's clients; 0 picks a free port.
     * @param servers URLs of the servers' etcd ports. By default those of {@code roster.agent.servers} with port 2379.
     */
    public record Etcd(@DefaultValue("false") boolean enabled, @DefaultValue("2379") int port,
            @DefaultValue List<URI> servers) {

        public static final int DEFAULT_PORT = 2379;

        public Etcd {
            checkPort(port);
            servers = servers.stream().map(AgentProperties::checked).distinct().toList();
        }
    }

    /**
     * What the agent keeps for the time when the servers are away.
     *
     * @param directory Folder that keeps the agent's cache across restarts. Each agent needs its own.
     * @param maxSize Maximum size of the agent's cache, both in memory and on disk, from 1 MB to 1 GB. DNS may use as
     *     much again.
     * @param maxAge How long the agent keeps a response after a server has last confirmed it; 1 minute or more.
     */
    public record Cache(@DefaultValue("./agent-cache") String directory, @DefaultValue("32MB") DataSize maxSize,
            @DefaultValue("3d") Duration maxAge) {
        public Cache {
            if (maxSize.compareTo(DataSize.ofMegabytes(1)) < 0 || maxSize.compareTo(DataSize.ofGigabytes(1)) > 0) {
                throw new IllegalArgumentException("max-size is " + maxSize + ", expected 1MB to 1GB");
            }
            if (maxAge.compareTo(Duration.ofMinutes(1)) < 0) {
                throw new IllegalArgumentException(
                        "max-age is " + maxAge.toSeconds() + "s, expected 1m or more, such as 3d");
            }
        }
    }
}
