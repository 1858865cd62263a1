package dev.roster.server.config.git.jgit;

import dev.roster.server.config.git.GitLocation;
import java.io.IOException;
import java.net.InetAddress;
import java.time.Duration;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.Supplier;
import javax.net.ssl.TrustManager;

/**
 * Which repositories a member may access, with time and size limits.
 *
 * @param allowedUrls allowed URL prefixes; empty allows all but plain HTTP
 * @param addresses tests whether an address may be contacted
 * @param trust trust managers for HTTPS, empty for the JDK's default
 * @param timeout maximum duration of one fetch or push
 * @param maxBytes maximum packed size of one fetch, and maximum unpacked size of one object
 */
public record RemoteRules(List<String> allowedUrls, Predicate<InetAddress> addresses,
        Supplier<List<TrustManager>> trust, Duration timeout, long maxBytes) {

    public RemoteRules {
        allowedUrls = List.copyOf(allowedUrls);
    }

    boolean allows(String url) {
        return allowedUrls.isEmpty()
                ? !url.startsWith("http://")
                : allowedUrls.stream().anyMatch(allowed -> covers(allowed, url));
    }

    /** Names count whole: {@code https://git.example} does not allow {@code https://git.example.org}. */
    private static boolean covers(String allowed, String url) {
        return (url + "/").startsWith(allowed.endsWith("/") || allowed.endsWith(":") ? allowed : allowed + "/");
    }

    /** Checks a repository's URL, and then the addresses that its host currently resolves to. */
    void requireReachable(GitLocation location) throws IOException {
        if (!allows(location.url())) {
            throw new IOException("roster.git.allowed-urls does not allow the URL");
        }
        for (InetAddress address : InetAddress.getAllByName(location.host())) {
            if (!addresses.test(address)) {
                throw new IOException(
                        "members call " + address.getHostAddress() + " only if roster.git.allowed-addresses names it");
            }
        }
    }
}
