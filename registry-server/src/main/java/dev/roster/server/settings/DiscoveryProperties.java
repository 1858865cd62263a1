package dev.roster.server.settings;

import java.nio.file.Path;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/**
 * How this member registers at the discovery URL in {@code roster.cluster.members-from}.
 *
 * @param advertisedAddress Where the other members reach this one, as {@code host} or {@code host:port}; by default
 *     {@code roster.cluster.bind-address} and {@code roster.cluster.port}.
 * @param tokenFile File with a token of the Roster at the discovery URL. Excludes {@code user}.
 * @param user User name for the discovery URL.
 * @param passwordFile File whose first line is the password of that user.
 * @param sslBundle SSL bundle with the truststore and client certificate for the discovery URL; by default the JDK's
 *     truststore.
 * @param timeout How long this member waits for the others to register before it gives up, 1 second or more.
 */
@ConfigurationProperties(value = "roster.cluster.discovery", ignoreUnknownFields = false)
public record DiscoveryProperties(@Nullable String advertisedAddress, @Nullable Path tokenFile, @Nullable String user,
        @Nullable Path passwordFile, @Nullable String sslBundle, @DefaultValue("10m") Duration timeout) {
    public DiscoveryProperties {
        if ((user == null) != (passwordFile == null) || (user != null && tokenFile != null)) {
            throw new IllegalArgumentException("roster.cluster.discovery has half of its credentials or two kinds,"
                    + " expected token-file alone, or user with password-file");
        }
        if (timeout.toSeconds() < 1) {
            throw new IllegalArgumentException(
                    "roster.cluster.discovery.timeout is " + timeout + ", expected 1 second or more");
        }
    }
}
