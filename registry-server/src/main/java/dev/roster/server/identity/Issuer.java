package dev.roster.server.identity;

import java.net.InetAddress;
import java.net.URI;
import java.nio.file.Path;
import java.util.Set;
import javax.net.ssl.SSLContext;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who issues signed tokens, and where the keys for these are.
 *
 * @param name what Roster calls them
 * @param id what they call themselves in tokens, and where their description is found
 * @param audiences for whom a token has to be; one of them is enough
 * @param keys where the keys are, null for where the description says
 * @param tls whom this member trusts there, null for whom the JDK trusts
 * @param credentials file with the token that this member shows there, null if none is needed
 */
public record Issuer(String name, URI id, Set<String> audiences, @Nullable URI keys, @Nullable SSLContext tls,
        @Nullable Path credentials) {

    public Issuer {
        audiences = Set.copyOf(audiences);
    }

    /** Tells whether nobody on the way to an address can put documents of their own in the place of others. */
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
