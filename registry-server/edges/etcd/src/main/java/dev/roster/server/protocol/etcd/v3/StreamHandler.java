package dev.roster.server.protocol.etcd.v3;

/**
 * The server's side of one stream. All methods are called on the thread of the connection, so it needs no lock and must
 * not block. What one of them throws ends the stream.
 *
 * @param <Q> the requests
 */
public interface StreamHandler<Q> {

    /** Takes a request. None is read while the client does not read responses. */
    void onRequest(Q request);

    /** Tells whether it can take another request now. Called again after each of its tasks. */
    default boolean takesRequests() {
        return true;
    }

    /** The client will send no more. */
    default void onLastRequest() {}

    /** The client takes responses again. */
    default void onReady() {}

    /** Called every second. */
    default void onSecond() {}

    /** The stream is over, for whatever reason. This is the last call. */
    default void onClose() {}
}
