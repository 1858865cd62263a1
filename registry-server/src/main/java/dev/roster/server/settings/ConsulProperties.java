package dev.roster.server.settings;

import dev.roster.server.argument.NamespaceName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import jakarta.validation.constraints.Pattern;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Consul.
 *
 * @param port Port for HTTP; 0 takes any that is free.
 * @param namespace Namespace of the services and keys.
 * @param datacenter Name of the one datacenter, by HTTP and in DNS.
 */
public record ConsulProperties(@DefaultValue("8500") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace,
        @DefaultValue("dc1") @Pattern(regexp = "[a-z0-9_-]{1,63}") String datacenter)
        implements
            ProtocolProperties.Listener {

    public ConsulProperties {
        var _ = new NamespaceName(namespace);
    }
}
