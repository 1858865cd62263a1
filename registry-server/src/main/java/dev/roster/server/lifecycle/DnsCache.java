package dev.roster.server.lifecycle;

import java.security.Security;
import org.jspecify.annotations.Nullable;

/**
 * Shortens the JVM's DNS caches unless the operator has set them. By default an address is cached for 30 s and a failed
 * lookup for 10 s, and a member that returns at a new address would be unreachable for that long.
 */
public final class DnsCache {

    private static final String SECONDS = "2";

    private DnsCache() {}

    /** Has to run before the first lookup, when the JVM reads these properties. */
    public static void shorten() {
        shorten("networkaddress.cache.ttl", null, "sun.net.inetaddr.ttl");
        shorten("networkaddress.cache.negative.ttl", "10", "sun.net.inetaddr.negative.ttl");
    }

    /** The JVM prefers the security property, even if it has only the JDK's default value. */
    private static void shorten(String securityProperty, @Nullable String shipped, String systemProperty) {
        String value = Security.getProperty(securityProperty);
        if (value == null || value.equals(shipped)) {
            Security.setProperty(securityProperty, System.getProperty(systemProperty, SECONDS));
        }
    }
}
