package dev.roster.server.protocol.etcd;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.plugin.PortProperties;
import jakarta.validation.constraints.Max;
import jakarta.validation.constraints.Min;
import java.net.URI;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationPropertiesSource;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * Clients of etcd, v3 and v2.
 *
 * @param port Port for gRPC and HTTP; 0 picks a free port.
 * @param namespace Namespace of the keys.
 * @param advertisedUrl URL by which clients reach this member, where a proxy or a mapped port is between them.
 * @param allowWeakPasswords Whether passwords that are set on this port may be shorter than 12 characters.
 */
@ConfigurationPropertiesSource
public record EtcdProperties(@DefaultValue("2379") @Min(0) @Max(65535) int port,
        @DefaultValue("default") String namespace,
        @Nullable URI advertisedUrl,
        @DefaultValue("false") boolean allowWeakPasswords) implements PortProperties {

    public EtcdProperties {
        var _ = new NamespaceName(namespace);
        PortProperties.checkUrl(advertisedUrl);
    }
}
