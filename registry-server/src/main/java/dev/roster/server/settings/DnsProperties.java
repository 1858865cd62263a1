package dev.roster.server.settings;

import dev.roster.server.argument.NamespaceName;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Resolvers that ask by DNS.
 *
 * @param port Port for UDP and TCP; 0 takes any that is free.
 * @param namespace Namespace of the services.
 */
public record DnsProperties(@DefaultValue("8600") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace)
        implements
            ProtocolProperties.Listener {

    public DnsProperties {
        var _ = new NamespaceName(namespace);
    }
}
