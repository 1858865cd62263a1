package dev.roster.server.settings;

import dev.roster.server.argument.NamespaceName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.util.List;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Nacos.
 *
 * @param port Port for clients; gRPC is 1000 above it. 0 takes any pair that is free.
 * @param namespace Namespace of the tenant {@code public}.
 * @param anonymousTenants Ids of other tenants in which clients without credentials have the anonymous role.
 */
public record NacosProperties(@DefaultValue("8848") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace, @DefaultValue List<String> anonymousTenants)
        implements
            ProtocolProperties.Listener {

    public NacosProperties {
        var _ = new NamespaceName(namespace);
        anonymousTenants = List.copyOf(anonymousTenants);
    }
}
