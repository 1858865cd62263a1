package dev.roster.server.web;

import org.jspecify.annotations.Nullable;
import org.springframework.http.MediaType;

/** A malformed URL is rejected before it reaches the console, so browsers are redirected to an error page. */
public final class MalformedAddress {
    public static final String PAGE = "/console/problem/address";

    private MalformedAddress() {}

    /** False for the error page itself, which would be a redirect loop. */
    public static boolean isOfPage(String path, @Nullable String accept) {
        return path.startsWith("/console") && !path.equals(PAGE) && accept != null
                && accept.contains(MediaType.TEXT_HTML_VALUE);
    }
}
