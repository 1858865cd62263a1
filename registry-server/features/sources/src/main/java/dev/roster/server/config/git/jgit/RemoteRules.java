package dev.roster.server.config.git.jgit;

import dev.roster.server.config.git.GitLocation;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Proxy;
import java.net.UnknownHostException;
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

    /** Returns whether a prefix covers a URL and names its host, which {@code https://} alone does not. */
    private boolean listsHostOf(GitLocation location) {
        return allowedUrls.stream()
                .anyMatch(allowed -> covers(allowed, location.url()) && allowed.contains("://" + location.host()));
    }

    /**
     * Checks a repository's URL, and then the addresses that its host currently resolves to. An HTTP proxy resolves the
     * name itself, so the addresses are not checked if the operator has listed the host.
     *
     * @param proxy the proxy that every connection of the exchange will use
     */
    void requireReachable(GitLocation location, Proxy proxy) throws IOException {
        if (!allows(location.url())) {
            throw new IOException("roster.git.allowed-urls does not allow the URL");
        }
        if (proxy.type() == Proxy.Type.HTTP && listsHostOf(location)) {
            return;
        }
        for (InetAddress address : resolve(location, proxy)) {
            if (!addresses.test(address)) {
                throw new IOException(
                        "members call " + address.getHostAddress() + " only if roster.git.allowed-addresses names it");
            }
        }
    }

    private static InetAddress[] resolve(GitLocation location, Proxy proxy) throws IOException {
        try {
            return InetAddress.getAllByName(location.host());
        } catch (UnknownHostException e) {
            String fix = proxy.type() == Proxy.Type.HTTP
                    ? "To leave the name to the proxy, list the URL with its host in roster.git.allowed-urls"
                    : location.usesSsh()
                            ? "Check the URL and the member's DNS; SSH does not use a proxy"
                            : "Check the URL and the member's DNS; no HTTP proxy is set for this host";
            throw new IOException("the name " + location.host() + " does not resolve. " + fix, e);
        }
    }
}
