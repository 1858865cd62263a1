package dev.roster.server.protocol.eureka;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Eureka.
 *
 * @param port Port for HTTP; 0 picks a free port.
 * @param namespace Namespace of the services.
 */
@ConfigurationPropertiesSource
public record EurekaProperties(@DefaultValue("8761") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace) implements PortProperties {

    public EurekaProperties {
        var _ = new NamespaceName(namespace);
    }
}
