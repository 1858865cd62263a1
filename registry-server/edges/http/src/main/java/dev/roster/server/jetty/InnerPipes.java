package dev.roster.server.jetty;

import java.io.IOException;
import java.net.SocketAddress;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.MemoryEndPointPipe;
import org.eclipse.jetty.util.thread.Scheduler;

/**
 * In-memory pipes without lost wake-ups.
 *
 * <p>In Jetty 12.1.15 a reader finds no data and then registers for a wake-up, under a lock that the writer does not
 * take. Data written in between stays unread until the connection times out. Here the waker takes that lock first.
 */
final class InnerPipes {
    private InnerPipes() {}

    /** @param wakers runs each task on another thread */
    static MemoryEndPointPipe open(Scheduler scheduler, ByteBufferPool buffers, Executor wakers,
            SocketAddress address) {
        List<EndPoint> ends = new CopyOnWriteArrayList<>();
        MemoryEndPointPipe pipe = new MemoryEndPointPipe(scheduler, buffers, wake -> wakers.execute(() -> {
            ends.forEach(InnerPipes::passLock);
            wake.run();
        }), address);
        ends.addAll(List.of(pipe.getLocalEndPoint(), pipe.getRemoteEndPoint()));
        return pipe;
    }

    /** An empty flush only takes and releases the endpoint's lock. */
    private static void passLock(EndPoint end) {
        try {
            end.flush();
        } catch (IOException _) {
            // This end is closing: no request waits for it.
        }
    }
}
