package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.protocol.Peer;
import dev.roster.server.security.Credentials;
import io.grpc.Status;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** The transport of one call: gRPC or the gateway. Confined to the connection's thread. */
interface Transport {

    Peer peer();

    /** Returns the credentials from the headers. */
    @Nullable
    Credentials credentials();

    /** Tells whether the client would rather fail than wait at a member without a leader ({@code hasleader}). */
    boolean requiresLeader();

    /** Asks for one more request, which may be delivered before this returns. */
    void request();

    /** Tells whether a response would go out without piling up. */
    boolean isReady();

    /** See {@link Responses#markUrgent}. */
    void markUrgent();

    void send(Message response);

    /** Begins the only response of a call, whose chunks are to be {@linkplain #write written} while it is ready. */
    ChunkEncoder beginChunks(Message response);

    /** Sends a chunk, whose bytes may be overwritten once the transport is ready again. */
    void write(ByteBuffer chunk);

    /** Ends the call. Nothing is sent after it. */
    void close(Status status);
}
