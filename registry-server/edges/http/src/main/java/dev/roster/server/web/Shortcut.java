package dev.roster.server.web;

import dev.roster.server.security.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.springframework.http.HttpHeaders;
import org.springframework.http.MediaType;

/**
 * Serves reads from cached bytes, without the servlet filters, which cost several times as much. Its response must
 * equal the handler's; in doubt it leaves the request to the handler. Blocks only on the barrier of a linearizable
 * read. Thread-safe.
 */
public interface Shortcut {

    /** Returns a match, or null if this shortcut does not know the request. Called before authentication. */
    @Nullable
    Match match(QuickRequest request);

    record Match(KnownRequests.Known<?> request, Finder answer) {}

    @FunctionalInterface
    interface Finder {

        /**
         * Returns the response, or null to leave the request to the handler.
         *
         * @throws dev.roster.server.security.AccessException.ForbiddenException if the caller may not see it
         */
        @Nullable
        QuickAnswer find(Caller caller);
    }

    /** An unparsed request. */
    interface QuickRequest {

        String words();

        /** Returns the values of a header, one for each time that it was sent. */
        List<String> headers(String name);

        /** Returns the first value of a header, null if it was not sent. */
        @Nullable
        String header(String name);

        /** Returns the cache key of a request: host, path and query as they were sent. */
        static String words(@Nullable String host, String path, @Nullable String query) {
            String asked = host + ' ' + path;
            return query == null ? asked : asked + '?' + query;
        }
    }

    /** A request without a query, whose method is not GET. */
    interface QuickChange extends QuickRequest {

        String method();

        /** Returns its path, as it was sent. */
        String path();

        /** Returns the bytes of its body, less than 0 if that is not known. */
        long length();

        /** Blocks until the body of known length is read; null if it does not arrive. Call it only once. */
        byte @Nullable [] readBody();
    }

    /**
     * An encoded response.
     *
     * @param pattern the handler's path pattern, a metric tag
     * @param body shared; must not be modified
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record QuickAnswer(String pattern, int status, List<Header> headers, byte[] body) {

        /** Compares the name case-sensitively. */
        boolean has(String name) {
            for (Header header : headers) {
                if (header.name().equals(name)) {
                    return true;
                }
            }
            return false;
        }

        public record Header(String name, String value) {

            public static final Header JSON = new Header(HttpHeaders.CONTENT_TYPE, MediaType.APPLICATION_JSON_VALUE);
            public static final Header VARY = new Header(HttpHeaders.VARY, HttpHeaders.ACCEPT_ENCODING);
        }
    }
}
