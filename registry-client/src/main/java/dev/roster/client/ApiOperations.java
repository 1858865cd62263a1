package dev.roster.client;

import dev.roster.api.Page;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Every operation of the HTTP API by its path, also those without a method of their own in this client: with its addresses,
 * credentials and repetitions. Answers are read into the records of {@code dev.roster.api}. Methods throw {@link RosterException}.
 */
public interface ApiOperations {

    /** Returns what a call is answered with. */
    <T> T ask(ApiCall call, Class<T> type);

    /** Returns a page of a list. */
    <T> Page<T> list(ApiCall call, Class<T> type);

    /** Makes a call whose answer does not matter. */
    void tell(ApiCall call);

    /**
     * Copies an answer of any size as it comes. It is not repeated once something was copied.
     *
     * @throws IOException if {@code out} fails
     */
    void download(ApiCall call, OutputStream out) throws IOException;

    /**
     * Sends a call once and returns the response, whatever its status. Another address is tried only if no connection
     * could be made. Not for streams of events.
     *
     * @param maxBytes how much of the body is read
     */
    default ApiResponse exchange(ApiCall call, int maxBytes) {
        throw new UnsupportedOperationException("exchange");
    }
}
