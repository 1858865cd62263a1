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
 * Pipes through memory whose readers are woken by every write.
 *
 * <p>In Jetty 12.1.15 a reader sees that nothing is there and then asks to be woken, under a lock that the writer does not take. What is
 * written in between wakes nobody, and lies there until the connection times out. So here whoever wakes a reader waits for that lock first.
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

    /** Flushing nothing takes the lock of an end, and does no more. */
    private static void passLock(EndPoint end) {
        try {
            end.flush();
        } catch (IOException _) {
            // This end is closing: no request waits for it.
        }
    }
}
