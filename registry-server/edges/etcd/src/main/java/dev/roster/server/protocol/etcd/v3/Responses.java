package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.protocol.Limit;
import java.util.concurrent.Executor;

/** The output of a {@link StreamHandler}. Threads other than the connection's may only call {@link #execute}. */
public interface Responses extends Executor {

    /** Tells whether the client keeps up. If not, send only what cannot wait for {@link StreamHandler#onReady}. */
    boolean isReady();

    /** Exempts the stream from memory backpressure caused by other clients. For small responses that cannot wait. */
    void markUrgent();

    /** Sends a response, unless the stream is over. */
    void send(Message response);

    /** Charges memory that the stream retains to its connection, until it is released or the stream ends. */
    void hold(long bytes);

    /** Takes back what was {@linkplain #hold held}. */
    void release(long bytes);

    /** Logs and counts that a limit has rejected a request of the stream. */
    void noteRejection(Limit limit, String detail);

    /** Ends the stream without an error. */
    void complete();

    /** Runs a task later on the thread of the connection, unless the stream is over by then. What it throws ends the stream. */
    @Override
    void execute(Runnable task);
}
