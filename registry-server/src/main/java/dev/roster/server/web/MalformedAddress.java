package dev.roster.server.web;

import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;

/** A malformed address is refused before it reaches the console, so a browser that meant a page is sent to the one that says so. */
public final class MalformedAddress {
    public static final String PAGE = "/console/problem/address";

    private MalformedAddress() {}

    /** Not if it is that page itself: then something else is wrong, and the browser would go round in circles. */
    public static boolean isOfPage(String path, @Nullable String accept) {
        return path.startsWith("/console") && !path.equals(PAGE) && accept != null
                && accept.contains(MediaType.TEXT_HTML_VALUE);
    }
}
