package dev.roster.server.api.watch;

import dev.roster.server.web.ResponseStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.atomic.AtomicInteger;

/** A connection whose other side takes bytes only when a test lets it, and that notices when two threads write at once. */
final class FakeConnection implements ResponseStream {
    final AtomicInteger completions = new AtomicInteger();
    private final ByteArrayOutputStream flushed = new ByteArrayOutputStream();
    private final AtomicInteger inside = new AtomicInteger();
    private volatile Listener listener;
    private volatile boolean ready;
    private volatile boolean broken;

    /** Connects a stream. */
    void connect(WatchStream stream) {
        listener = stream;
        stream.onReady(this);
    }

    /** Lets the other side read, or stop reading. */
    void ready(boolean now) throws IOException {
        ready = now;
        if (now) {
            listener.onReady(this);
        }
    }

    /** Lets the next write fail. */
    void breakOff() {
        broken = true;
    }

    /** Returns what the other side has. */
    synchronized String received() {
        return flushed.toString(StandardCharsets.UTF_8);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public void write(byte[] bytes) {
        if (inside.incrementAndGet() != 1 || !ready) {
            throw new AssertionError("written by two at once, or when not ready");
        }
        if (broken) {
            listener.onClosed();
        } else {
            synchronized (this) {
                flushed.writeBytes(bytes);
            }
        }
        inside.decrementAndGet();
    }

    @Override
    public void end() {
        completions.incrementAndGet();
    }
}
