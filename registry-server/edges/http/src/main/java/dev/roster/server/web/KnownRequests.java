package dev.roster.server.web;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.web.Shortcut.QuickRequest;
import jakarta.servlet.http.HttpServletRequest;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/**
 * Caches the parsed form of GET requests by host, path and query, for a {@link Shortcut}. Thread-safe.
 *
 * @param <M> the parsed form
 */
public final class KnownRequests<M> {

    /** Several for each service that fits into the heap. An entry takes about 600 bytes. */
    private static final long MAX_KNOWN = Math.max(20_000, Runtime.getRuntime().maxMemory() / (16 * 1024));

    private static final int MAX_CHARACTERS = 512;

    /** Like {@code If-Match}, a condition that only the handler evaluates. */
    private static final String MIN_REVISION = "Roster-Min-Revision";

    private final Cache<String, Known<M>> known = Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_KNOWN)
            .build();

    /** A request that a handler has served, with the handler's path pattern and the namespace in its path. */
    public record Known<M>(M meaning, String pattern, @Nullable String namespace, boolean linearizable) {}

    /** Remembers a request that its handler accepted, unless it is a long poll. */
    public void remember(HttpServletRequest request, M meaning) {
        String words = QuickRequest.words(request.getHeader(HttpHeaders.HOST), request.getRequestURI(),
                request.getQueryString());
        if (words.length() <= MAX_CHARACTERS && request.getMethod().equals("GET")
                && request.getParameter("wait") == null) {
            Known<M> meant = new Known<>(meaning, ApiPaths.pattern(request),
                    ApiPaths.variables(request).get("namespace"),
                    "linearizable".equals(request.getParameter("consistency")));
            if (!meant.equals(known.getIfPresent(words))) {
                known.put(words, meant);
            }
        }
    }

    /** Returns the parsed request; null if it is unknown, has conditions, or does not plainly accept JSON. */
    public @Nullable Known<M> find(QuickRequest request) {
        Known<M> meant = known.getIfPresent(request.words());
        return meant != null && isUsual(request) ? meant : null;
    }

    public void forget(NamespaceName namespace) {
        known.asMap().values().removeIf(one -> namespace.value().equals(one.namespace()));
    }

    private static boolean isUsual(QuickRequest request) {
        return takesJson(request)
                && request.header(MIN_REVISION) == null && request.header(HttpHeaders.IF_MATCH) == null;
    }

    /** Matches the common {@code Accept} values; Spring MVC negotiates the others. */
    static boolean takesJson(QuickRequest request) {
        String accept = request.header(HttpHeaders.ACCEPT);
        return accept == null || accept.equals(MediaType.ALL_VALUE) || accept.equals(MediaType.APPLICATION_JSON_VALUE)
                || accept.startsWith(MediaType.APPLICATION_JSON_VALUE + ",");
    }
}
