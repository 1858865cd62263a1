package dev.roster.server.protocol.apollo;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of Apollo.
 *
 * @param port Port for clients; 0 picks a free port.
 * @param namespace Namespace of the items.
 * @param keysNamespace Namespace whose items hold the access keys, one item for each application.
 * @param advertisedUrl URL by which clients reach this member, where a proxy or a mapped port is between them.
 * @param environment Apollo environment that this cluster serves, such as PRO. The open API rejects calls for any other.
 */
@ConfigurationPropertiesSource
public record ApolloProperties(@DefaultValue("8080") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace, @DefaultValue("apollo-keys") String keysNamespace,
        @Nullable URI advertisedUrl, @Nullable String environment) implements PortProperties {

    public ApolloProperties {
        PortProperties.checkUrl(advertisedUrl);
        if (new NamespaceName(namespace).equals(new NamespaceName(keysNamespace))) {
            throw new IllegalArgumentException(
                    "keys-namespace is " + keysNamespace + ", expected another one than clients read");
        }
    }
}
