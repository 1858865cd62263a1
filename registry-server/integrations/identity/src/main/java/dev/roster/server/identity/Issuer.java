package dev.roster.server.identity;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * An issuer of signed tokens, and where its keys are.
 *
 * @param name its name in Roster
 * @param id its {@code iss} value, also the base URL of its discovery document
 * @param audiences accepted audiences; one match is enough
 * @param keys the JWKS URL, null to use discovery
 * @param tls the trust settings, null for the JDK's
 * @param credentials file with the bearer token for fetching keys, null if none is needed
 */
public record Issuer(String name, URI id, Set<String> audiences, @Nullable URI keys, @Nullable SSLContext tls,
        @Nullable Path credentials) {

    public Issuer {
        audiences = Set.copyOf(audiences);
    }

    /** Returns whether an address is safe from tampering in transit: HTTPS, or HTTP on loopback. */
    public static boolean isSafe(URI address) {
        String host = address.getHost();
        if (host == null) {
            return false;
        }
        return "https".equals(address.getScheme()) || ("http".equals(address.getScheme()) && isLoopback(host));
    }

    private static boolean isLoopback(String host) {
        try {
            return host.equals("localhost") || InetAddress.ofLiteral(host).isLoopbackAddress();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    @Override
    public String toString() {
        return name + " (" + id + ")";
    }
}
