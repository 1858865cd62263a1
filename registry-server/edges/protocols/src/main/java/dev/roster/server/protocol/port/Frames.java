package dev.roster.server.protocol.port;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A protocol that is neither HTTP nor gRPC: length-prefixed messages over TCP, one per datagram over UDP.
 *
 * @param lengthBytes size of the length, 2 or 4; big-endian, and it does not count itself
 * @param maxBytes longest message of a client; a longer one closes the connection
 * @param idle longest that a client may take for its next whole message
 * @param accept gives each new connection its handler
 * @param datagrams serves UDP at the same port; null for TCP alone
 * @param window maximum messages of a connection in progress at once; after this many it yields to the thread's other
 *     connections
 * @param secure whether TCP has the server's TLS, if that has any
 */
public record Frames(int lengthBytes, int maxBytes, Duration idle, Function<FramedConnection, Handler> accept,
        @Nullable DatagramHandler datagrams, int window, boolean secure) {

    static final int USUAL_WINDOW = 16;

    public Frames {
        if (lengthBytes != Short.BYTES && lengthBytes != Integer.BYTES) {
            throw new IllegalArgumentException("lengthBytes is " + lengthBytes + ", expected 2 or 4");
        }
    }

    /** Describes a protocol without TLS, whose clients pipeline few requests. */
    public Frames(int lengthBytes, int maxBytes, Duration idle, Function<FramedConnection, Handler> accept,
            @Nullable DatagramHandler datagrams) {
        this(lengthBytes, maxBytes, idle, accept, datagrams, USUAL_WINDOW, false);
    }

    /** Takes the messages of one connection in their order, on its thread. Must not block. */
    @FunctionalInterface
    public interface Handler {

        /** Begins the work on a message, whose memory counts until the result completes. A failure closes the connection. */
        CompletableFuture<?> handle(byte[] message);

        /**
         * Returns whether it applies backpressure to its own responses while the client leaves earlier ones unread.
         * Only then does it receive messages meanwhile, which may be the heartbeats of a session.
         */
        default boolean pacesItsAnswers() {
            return false;
        }

        /**
         * Receives a connection's first length prefix as text, if it is too large. A response is sent unframed, and the
         * connection then closes.
         */
        default Optional<CompletableFuture<String>> word(String word) {
            return Optional.empty();
        }
    }

    /** Takes datagrams. Must not block, and bounds the work that it leaves for later. */
    @FunctionalInterface
    public interface DatagramHandler {

        /**
         * Handles a datagram.
         *
         * @param from the claimed sender
         * @param reply sends a response, from any thread; drops it while too many are unsent
         */
        void handle(InetAddress from, byte[] message, Consumer<byte[]> reply);
    }
}
