package dev.roster.server.web;

import dev.roster.server.security.Caller;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Answers some requests before they reach any filter, which costs several times what bytes cost that are there already. It
 * leaves whatever it is not sure of to the handlers: every request that it answers is one that they would answer in the same way.
 * Waits for nothing but the barrier of a linearizable read. May be used by any thread.
 */
public interface Shortcut {

    /** Returns what may answer a request, null if it is not worth while to find out who calls. */
    @Nullable
    Match match(QuickRequest request);

    /**
     * What may answer one request.
     *
     * @param request what is known of it
     */
    record Match(KnownRequests.Known<?> request, Finder answer) {}

    /** Finds the answer to one request. */
    @FunctionalInterface
    interface Finder {

        /**
         * Returns the answer, null to leave the request to the handlers.
         *
         * @param caller who asks
         * @throws dev.roster.server.security.AccessException.ForbiddenException if they may not see it
         */
        @Nullable
        QuickAnswer find(Caller caller);
    }

    /** A request before anything was made of it. */
    interface QuickRequest {

        /** Returns what is asked for, in {@link #words}. */
        String words();

        /** Returns the values of a header, one for each time that it was sent. */
        List<String> headers(String name);

        /** Returns the first value of a header, null if it was not sent. */
        @Nullable
        String header(String name);

        /**
         * Returns what a request asks for, in one text: host, path and query as they were sent. Requests of the same words are let
         * through, or refused, alike.
         */
        static String words(@Nullable String host, String path, @Nullable String query) {
            String asked = host + ' ' + path;
            return query == null ? asked : asked + '?' + query;
        }
    }

    /** A request without a query, whose method is not GET. */
    interface QuickChange extends QuickRequest {

        /** Returns its method. */
        String method();

        /** Returns its path, as it was sent. */
        String path();

        /** Returns the bytes of its body, less than 0 if that is not known. */
        long length();

        /** Waits for its body, whose length is known; null if it does not arrive. To be called once. */
        byte @Nullable [] readBody();
    }

    /**
     * An answer whose bytes are there already.
     *
     * @param pattern of the path, as the handler has it, by which requests are counted
     * @param headers those that are its own
     * @param body as it goes out; not to be changed
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record QuickAnswer(String pattern, int status, List<Header> headers, byte[] body) {

        /** Tells whether it has a header that is written in just this way. */
        boolean has(String name) {
            for (Header header : headers) {
                if (header.name().equals(name)) {
                    return true;
                }
            }
            return false;
        }

        /** A header of an answer. */
        public record Header(String name, String value) {}
    }
}
