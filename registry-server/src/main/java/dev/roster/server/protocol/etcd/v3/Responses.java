package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import java.util.concurrent.Executor;

/** The way from a {@link StreamHandler} to its client. Other threads than that of the connection may only {@link #execute}. */
public interface Responses extends Executor {

    /** Tells whether the client keeps up. If not, send only what cannot wait for {@link StreamHandler#onReady}. */
    boolean isReady();

    /** Has the stream wait for its own client only, also while others make memory short. For small responses that cannot wait. */
    void markUrgent();

    /** Sends a response, unless the stream is over. */
    void send(Message response);

    /** Counts memory that the stream keeps towards what its connection may hold, until it is released or the stream is over. */
    void hold(long bytes);

    /** Takes back what was {@linkplain #hold held}. */
    void release(long bytes);

    /** Ends the stream without an error. */
    void complete();

    /** Runs a task later on the thread of the connection, unless the stream is over by then. What it throws ends the stream. */
    @Override
    void execute(Runnable task);
}
