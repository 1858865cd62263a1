package dev.roster.server.settings;

import dev.roster.server.argument.NamespaceName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Spring Cloud Config.
 *
 * @param port Port for HTTP; 0 takes any that is free.
 * @param namespace Namespace of the items.
 */
public record ConfigProperties(@DefaultValue("8888") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace)
        implements
            ProtocolProperties.Listener {

    public ConfigProperties {
        var _ = new NamespaceName(namespace);
    }
}
