package dev.roster.server.settings;

import dev.roster.server.argument.NamespaceName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Apollo.
 *
 * @param port Port for clients; 0 takes any that is free.
 * @param namespace Namespace of the items.
 */
public record ApolloProperties(@DefaultValue("8080") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace)
        implements
            ProtocolProperties.Listener {

    public ApolloProperties {
        var _ = new NamespaceName(namespace);
    }
}
