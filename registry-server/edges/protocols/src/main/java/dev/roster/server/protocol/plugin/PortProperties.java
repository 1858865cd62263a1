package dev.roster.server.protocol.plugin;

import java.net.URI;
import org.jspecify.annotations.Nullable;

/** The settings that every protocol has. */
public interface PortProperties {
    /** Returns its port, 0 for any free one. */
    int port();

    /** Returns the namespace of its clients. */
    String namespace();

    /** Returns where clients reach the port, or null if that follows from the advertised host. */
    default @Nullable URI advertisedUrl() {
        return null;
    }

    /** Rejects an advertised URL that has more or less than scheme, host and port. */
    static void checkUrl(@Nullable URI url) {
        if (url != null && (url.getHost() == null || !url.toString().matches("https?://[^/?#@]+"))) {
            throw new IllegalArgumentException("advertised-url is " + url
                    + ", expected scheme, host and port, such as https://roster-1.example.org:2379");
        }
    }
}
