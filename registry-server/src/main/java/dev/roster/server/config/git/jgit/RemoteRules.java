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
 * Which repositories a member may reach, and what they may cost it.
 *
 * @param allowedUrls what URLs must begin with; empty for all but those of plain HTTP
 * @param addresses tells which addresses may be called
 * @param trust whom to believe by HTTPS, empty for those whom the JDK does
 * @param timeout longest that one fetch or push takes
 * @param maxBytes most that one fetch brings, packed; and most of one object, unpacked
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

    /** Refuses a repository by its URL, and then by the addresses that its host has now. */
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
