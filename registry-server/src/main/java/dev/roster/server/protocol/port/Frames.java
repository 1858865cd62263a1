package dev.roster.server.protocol.port;

import java.net.InetAddress;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A protocol that is neither HTTP nor gRPC: by TCP each message follows its length, and by UDP each is one datagram.
 *
 * @param lengthBytes size of the length, 2 or 4; big-endian, and it does not count itself
 * @param maxBytes longest message of a client; a longer one closes the connection
 * @param idle longest that a client may take for its next whole message
 * @param accept gives each new connection its handler
 * @param datagrams serves UDP at the same port; null for TCP alone
 * @param window most messages of a connection that are worked on at once; other connections of the thread get their turn after so many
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

    /** Describes a protocol without TLS, whose clients ask little at a time. */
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
         * Tells whether it holds its answers back by itself while the client leaves earlier ones unread. Only then is it given messages
         * meanwhile, which may be the signs of life of a session.
         */
        default boolean pacesItsAnswers() {
            return false;
        }

        /** Is shown the first length of a connection as text, if it is too large. An answer is sent as it is before the connection closes. */
        default Optional<CompletableFuture<String>> word(String word) {
            return Optional.empty();
        }
    }

    /** Takes datagrams. Must not block, and bounds the work that it leaves for later. */
    @FunctionalInterface
    public interface DatagramHandler {

        /**
         * Takes one.
         *
         * @param from who claims to have sent it
         * @param reply sends an answer, from any thread; drops it while too many are unsent
         */
        void handle(InetAddress from, byte[] message, Consumer<byte[]> reply);
    }
}
