package dev.roster.server.agent.relay;

import dev.roster.api.watch.WatchRequest;
import java.io.Closeable;
import java.util.ArrayDeque;
import java.util.Objects;
import java.util.Queue;
import org.jspecify.annotations.Nullable;

/**
 * The stream of one local client. Once merged, it takes events from a bounded queue, so a slow client delays no other.
 * It may be offered an event twice while one upstream replaces another. Thread-safe.
 */
final class LocalStream implements Closeable {
    private static final int MAX_QUEUED_EVENTS = 1000;

    /** Unless a single event is larger. */
    private static final int MAX_QUEUED_BYTES = 4 << 20;

    private final String subscriber;
    private final String logLevels;
    private final Closeable ownUpstream;
    private final Runnable changed;

    // Guarded by this.
    private final Queue<SharedEvent> queue = new ArrayDeque<>();
    private long queuedBytes;
    private long position = -1;
    private long acknowledged;
    private @Nullable String mergedWatch;
    private boolean superseded;
    private boolean closed;

    /** @param changed called when it can be merged, and when it is closed; must not block */
    LocalStream(WatchRequest wanted, String logLevels, Closeable ownUpstream, Runnable changed) {
        this.subscriber = Objects.requireNonNullElse(wanted.subscriber(), "");
        this.acknowledged = Objects.requireNonNullElse(wanted.since(), 0L);
        this.logLevels = logLevels;
        this.ownUpstream = ownUpstream;
        this.changed = changed;
    }

    /**
     * Records that its own upstream has delivered everything up to a revision, and no part of a later event.
     *
     * @return whether to continue with {@link #take} instead
     */
    boolean reached(long revision) {
        boolean first;
        synchronized (this) {
            first = position < 0;
            position = Math.max(position, revision);
        }
        if (first) {
            changed.run();
        }
        return mergedWatch() != null;
    }

    /** Returns the revision up to which events are sent or queued. */
    synchronized long position() {
        return position;
    }

    synchronized boolean isMergeable() {
        return position >= 0 && !closed && (!superseded || mergedWatch != null);
    }

    /** Leaves its subscriber name to a newer stream. It stays open, as it would on a server. */
    synchronized void supersede() {
        superseded = true;
    }

    synchronized void acknowledge(long revision) {
        acknowledged = Math.max(acknowledged, revision);
    }

    /** Returns its entry in {@code Roster-Merged-For}. */
    synchronized String describe() {
        return (superseded ? "" : subscriber) + ";" + acknowledged + ";" + logLevels;
    }

    /** Returns the server's name for it in the merged stream, null if it is not merged. */
    synchronized @Nullable String mergedWatch() {
        return mergedWatch;
    }

    synchronized void mergeAs(String watch) {
        mergedWatch = watch;
    }

    /** Queues an event, or closes the stream if its client is too far behind. */
    void offer(SharedEvent event) {
        synchronized (this) {
            if (closed || !event.isDueAfter(position)) {
                return;
            }
            if (queue.isEmpty()
                    || (queue.size() < MAX_QUEUED_EVENTS && queuedBytes + event.bytes().length <= MAX_QUEUED_BYTES)) {
                queue.add(event.retain());
                queuedBytes += event.bytes().length;
                position = Math.max(position, event.revision());
                notifyAll();
                return;
            }
        }
        close();
    }

    /** Waits for the next event, which the caller must close; returns null at the end. */
    synchronized @Nullable SharedEvent take() throws InterruptedException {
        while (queue.isEmpty() && !closed) {
            wait();
        }
        SharedEvent next = queue.poll();
        queuedBytes -= next == null ? 0 : next.bytes().length;
        return next;
    }

    /** Discards queued events: the client resumes after the last one that it has. */
    @Override
    public void close() {
        synchronized (this) {
            if (closed) {
                return;
            }
            closed = true;
            queue.forEach(SharedEvent::close);
            queue.clear();
            notifyAll();
        }
        Upstream.closeQuietly(ownUpstream);
        changed.run();
    }
}
