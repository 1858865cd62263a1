package dev.roster.server.settings;

import dev.roster.server.registry.check.AddressPolicy;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.util.unit.DataSize;

/**
 * How members reach the Git repositories that namespaces follow.
 *
 * @param allowedUrls What the URL of a repository must begin with, such as {@code https://git.example.com/shop/}. Without any, all URLs of
 *     HTTPS and SSH are allowed, and none of plain HTTP. A listed host that is reached through an HTTP proxy is not resolved
 *     by the member.
 * @param allowedAddresses Addresses or ranges that may be called although they are the member's own, link-local, or of a cloud's metadata.
 * @param sslBundle SSL bundle with the truststore for HTTPS; by default the JDK's truststore.
 * @param timeout Maximum time that one fetch or push may take, from 1 second to 10 minutes.
 * @param maxSize Maximum packed size of a commit, and unpacked size of each of its files; 1 MB or more.
 */
@ConfigurationProperties("roster.git")
public record GitProperties(@DefaultValue List<String> allowedUrls, @DefaultValue List<String> allowedAddresses,
        @Nullable String sslBundle, @DefaultValue("60s") Duration timeout, @DefaultValue("32MB") DataSize maxSize) {
    private static final Duration MAX_TIMEOUT = Duration.ofMinutes(10);

    public GitProperties {
        allowedUrls = List.copyOf(allowedUrls);
        allowedAddresses = List.copyOf(allowedAddresses);
        var _ = new AddressPolicy(List.of(), allowedAddresses);
        if (timeout.toSeconds() < 1 || timeout.compareTo(MAX_TIMEOUT) > 0) {
            throw new IllegalArgumentException(
                    "roster.git.timeout is " + timeout + ", expected 1 second to 10 minutes");
        }
        if (maxSize.toMegabytes() < 1) {
            throw new IllegalArgumentException("roster.git.max-size is " + maxSize + ", expected 1 MB or more");
        }
    }
}
