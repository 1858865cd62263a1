package dev.roster.client;

import dev.roster.api.Page;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Calls any operation of the HTTP API by its path, including those without a dedicated method, using this client's
 * addresses, credentials and retries. Responses are read into the records of {@code dev.roster.api}. Methods throw
 * {@link RosterException}.
 */
public interface ApiOperations {

    /** Sends a call and returns its response body. */
    <T> T ask(ApiCall call, Class<T> type);

    /** Returns a page of a list. */
    <T> Page<T> list(ApiCall call, Class<T> type);

    /** Sends a call and discards its response body. */
    void tell(ApiCall call);

    /**
     * Streams a response of any size. The call is not retried once data has been copied.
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
    ApiResponse exchange(ApiCall call, int maxBytes);
}
