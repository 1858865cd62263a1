package dev.roster.server.protocol.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Consul.
 *
 * @param port Port for HTTP; 0 picks a free port.
 * @param namespace Namespace of the services and keys.
 * @param datacenter Name of the one datacenter, by HTTP and in DNS.
 * @param sharedAgent Whether calls below /v1/agent also reach services that were registered from other addresses, as clients behind
 *     several proxies need. IDs of services must then be unique.
 * @param deregisterCriticalAfter Time for which any check may be critical before its service is removed, unless the
 *     check sets its own; 0 means for ever. If unset: 24 hours for TTL checks, 72 for a dead agent, and for ever for others.
 * @param definitions Folder of JSON files that define services, the same on all members.
 * @param sessionTimeout Time after which a session without a TTL ends, unless it is renewed; 0 means never.
 */
@ConfigurationPropertiesSource
public record ConsulProperties(@DefaultValue("8500") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace,
        @DefaultValue("dc1") @Pattern(regexp = "[a-z0-9_-]{1,63}") String datacenter,
        @DefaultValue("false") boolean sharedAgent, @Nullable Duration deregisterCriticalAfter,
        @Nullable Path definitions, @DefaultValue("0") Duration sessionTimeout) implements PortProperties {

    public ConsulProperties {
        var _ = new NamespaceName(namespace);
        if (!sessionTimeout.isZero() && (sessionTimeout.toSeconds() < 10 || sessionTimeout.toDays() > 365)) {
            throw new IllegalArgumentException("session-timeout is " + sessionTimeout + ", expected 0, or 10s to 365d");
        }
        if (deregisterCriticalAfter != null && !deregisterCriticalAfter.isZero()
                && deregisterCriticalAfter.toMinutes() < 1) {
            throw new IllegalArgumentException(
                    "deregister-critical-after is " + deregisterCriticalAfter + ", expected 0 or at least 1m");
        }
    }
}
