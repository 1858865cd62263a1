package dev.roster.server.settings;

import dev.roster.server.argument.NamespaceName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Consul.
 *
 * @param port Port for HTTP; 0 takes any that is free.
 * @param namespace Namespace of the services and keys.
 */
public record ConsulProperties(@DefaultValue("8500") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace)
        implements
            ProtocolProperties.Listener {

    public ConsulProperties {
        var _ = new NamespaceName(namespace);
    }
}
