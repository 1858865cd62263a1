package dev.roster.server.jetty;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.io.MemoryEndPointPipe;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.ScheduledExecutorScheduler;
import org.junit.jupiter.api.Test;
import org.springframework.test.util.ReflectionTestUtils;

class InnerPipesTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final InetSocketAddress NOWHERE = new InetSocketAddress(0);

    private final List<Thread> wakers = new ArrayList<>();

    @Test
    void wakesAReaderWhoHasJustSeenNothing() throws InterruptedException {
        assertThat(wakes(
                InnerPipes.open(new ScheduledExecutorScheduler(), ByteBufferPool.NON_POOLING, this::start, NOWHERE)))
                .isTrue();
    }

    @Test
    void isStillNeeded() throws InterruptedException {
        assertThat(wakes(new MemoryEndPointPipe(new ScheduledExecutorScheduler(), ByteBufferPool.NON_POOLING,
                this::start, NOWHERE)))
                .as("Jetty's own pipe wakes the reader, so InnerPipes can go").isFalse();
    }

    private void start(Runnable waker) {
        wakers.add(Thread.ofPlatform().daemon().start(waker));
    }

    /** Writes right after the reader's look, and lets the waker get as far as it can. Only Jetty's queue knows that moment. */
    @SuppressWarnings("serial")
    private boolean wakes(EndPoint.Pipe pipe) throws InterruptedException {
        EndPoint writer = pipe.getRemoteEndPoint();
        ReflectionTestUtils.setField(writer, "buffers", new ArrayDeque<Object>() {
            @Override
            public boolean isEmpty() {
                boolean empty = super.isEmpty();
                writer.write(Callback.NOOP, ByteBuffer.allocate(1));
                await().atMost(PATIENCE).until(wakers.getFirst()::getState,
                        Set.of(Thread.State.WAITING, Thread.State.TERMINATED)::contains);
                return empty;
            }
        });
        Callback.Completable woken = new Callback.Completable();

        pipe.getLocalEndPoint().fillInterested(woken);

        assertThat(wakers.getFirst().join(PATIENCE)).isTrue();
        return woken.isDone();
    }
}
