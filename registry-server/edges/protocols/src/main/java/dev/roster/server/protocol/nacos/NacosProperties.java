package dev.roster.server.protocol.nacos;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Nacos.
 *
 * @param port Port for clients; gRPC is 1000 above it. 0 takes any pair that is free.
 * @param namespace Namespace of the tenant {@code public}.
 * @param anonymousTenants Ids of other tenants in which clients without credentials have the anonymous role.
 */
@ConfigurationPropertiesSource
public record NacosProperties(@DefaultValue("8848") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace,
        @DefaultValue List<String> anonymousTenants) implements PortProperties {

    public NacosProperties {
        var _ = new NamespaceName(namespace);
        anonymousTenants = List.copyOf(anonymousTenants);
    }
}
