package dev.roster.server.protocol.plugin;

import dev.roster.server.security.Role;
import java.net.InetAddress;
import java.nio.file.Path;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The server's settings that protocols need besides their own.
 *
 * @param address where the server listens, null for all addresses
 * @param datacenter its name in Consul's API and in DNS
 * @param memoryBytes the limit for requests and unsent responses of all protocols
 * @param scratchFolder creates a temporary folder with the given name in the data directory
 */
public record SharedSettings(@Nullable InetAddress address, boolean securityEnabled, Role anonymousRole,
        boolean allowUnverifiedTls, String datacenter, long memoryBytes, Function<String, Path> scratchFolder) {}
