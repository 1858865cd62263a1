package dev.roster.server.render;

import dev.roster.client.AcknowledgementHold;
import dev.roster.client.RosterClient;
import dev.roster.server.render.FileReport.Outcome;
import java.time.Duration;
import java.util.Set;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Renders one file, once or on every change of its inputs. One thread renders; client threads only record changes. A
 * service change is acknowledged only after an attempt that started later has succeeded.
 */
final class FileKeeper implements WatchedInputs.Changes, AutoCloseable {
    private static final Logger log = LoggerFactory.getLogger(FileKeeper.class);

    private static final Duration LOOK_AT_STREAM = Duration.ofSeconds(1);

    private final FileDefinition file;
    private final RosterClient client;
    private final LongSupplier nanoTime;
    private final WatchedInputs inputs;
    private final Destination destination;
    private volatile FileReport report;
    private volatile int keptServices;

    private final ReentrantLock lock = new ReentrantLock();
    private final Condition wake = lock.newCondition();
    private final Schedule schedule;
    private boolean closed;

    /** Holds for the oldest change not yet attempted, and for the oldest attempted without success. */
    private @Nullable AcknowledgementHold waiting;
    private @Nullable AcknowledgementHold attempted;

    /** Since when the file has been out of date, null if it is current. */
    private @Nullable Long behindSince;

    FileKeeper(FileDefinition file, RosterClient client, LongSupplier nanoTime) {
        this.file = file;
        this.client = client;
        this.nanoTime = nanoTime;
        this.destination = new Destination(file);
        this.schedule = new Schedule(file.minWait(), file.maxWait());
        this.report = new FileReport(file.name(), file.to(), Outcome.WAITING,
                file.to() + " has not been rendered yet.");
        this.behindSince = nanoTime.getAsLong();
        this.inputs = new WatchedInputs(client, file, this);
    }

    FileReport report() {
        return report;
    }

    /** Returns how many services are rendered with instances that they no longer have. */
    int keptServices() {
        return keptServices;
    }

    double secondsBehind() {
        lock.lock();
        try {
            return behindSince == null ? 0 : (nanoTime.getAsLong() - behindSince) / 1e9;
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void changed() {
        lock.lock();
        try {
            long now = nanoTime.getAsLong();
            schedule.changed(now);
            if (behindSince == null) {
                behindSince = now;
            }
            wake.signalAll();
        } finally {
            lock.unlock();
        }
    }

    @Override
    public void serviceChanged() {
        lock.lock();
        try {
            if (waiting == null && !closed) {
                waiting = client.watch().holdAcknowledgements();
            }
            changed();
        } finally {
            lock.unlock();
        }
    }

    /** Keeps the file current until the thread is interrupted, and reports each attempt. */
    void keep(Consumer<FileReport> told) throws InterruptedException {
        while (true) {
            begin();
            boolean refused = inputs.isStreamRefused();
            FileReport made = attempt();
            report = made;
            told.accept(made);
            if (made.outcome() == Outcome.WRITTEN) {
                Thread.sleep(file.settle());
            }
            end(made.outcome().isCurrent());
            awaitDue(refused);
        }
    }

    // Top of the thread: an unexpected exception must not stop the file's updates for good.
    private FileReport attempt() throws InterruptedException {
        try {
            return apply(inputs.render(!destination.exists()));
        } catch (RenderFailure e) {
            return failed(e, destination.explain(e));
        } catch (RuntimeException e) {
            log.error("Rendering {} failed", file.to(), e);
            return report(Outcome.WRITE_FAILED, file.to() + " was not rendered: " + e.getClass().getName() + ".");
        }
    }

    /** Renders the file once, as soon as its inputs have arrived from the servers. */
    FileReport once(Duration patience) throws InterruptedException {
        try {
            return apply(awaitContent(patience));
        } catch (RenderFailure e) {
            return failed(e, destination.explain(e));
        }
    }

    /** Dry run of {@link #once}: renders the content, but writes and runs nothing. */
    Renderer.Preview preview(Duration patience) throws InterruptedException {
        try {
            String content = awaitContent(patience);
            return new Renderer.Preview(destination.has(content)
                    ? report(Outcome.UNCHANGED, file.to() + " is up to date." + inputs.warnings())
                    : report(Outcome.WRITTEN,
                            file.to() + " would be " + (destination.exists() ? "replaced." : "made.")
                                    + inputs.warnings()),
                    content);
        } catch (RenderFailure e) {
            return new Renderer.Preview(failed(e, e.getMessage() + (e.detail().isEmpty() ? "" : ": " + e.detail())),
                    "");
        }
    }

    private String awaitContent(Duration patience) throws RenderFailure, InterruptedException {
        long start = nanoTime.getAsLong();
        while (true) {
            begin();
            try {
                return inputs.render(false);
            } catch (RenderFailure e) {
                long left = patience.toNanos() - (nanoTime.getAsLong() - start);
                if (e.outcome() != Outcome.WAITING || left <= 0) {
                    throw e;
                }
                awaitChange(left);
            }
        }
    }

    private FileReport apply(String content) throws RenderFailure, InterruptedException {
        Set<String> kept = inputs.kept();
        boolean written = destination.apply(content);
        keptServices = kept.size();
        String text = file.to()
                + (written ? " was written" + (file.reload() == null ? "." : " and reloaded.") : " is up to date.");
        return report(written ? Outcome.WRITTEN : Outcome.UNCHANGED,
                (kept.isEmpty() ? text : text + " It keeps the last instances of " + kept + ": there is none to call.")
                        + inputs.warnings());
    }

    private FileReport failed(RenderFailure failure, String why) {
        return report(failure.outcome(),
                file.to() + (failure.outcome() == Outcome.RELOAD_FAILED ? " was written, but " : " stays as it is: ")
                        + why + (why.endsWith(".") ? "" : "."));
    }

    private FileReport report(Outcome outcome, String text) {
        return new FileReport(file.name(), file.to(), outcome, text);
    }

    private void begin() {
        lock.lock();
        try {
            schedule.begun();
            if (attempted == null) {
                attempted = waiting;
            } else {
                // The older hold covers this one too, and is released by the same success.
                release(waiting);
            }
            waiting = null;
        } finally {
            lock.unlock();
        }
    }

    private void end(boolean current) {
        lock.lock();
        try {
            if (current) {
                schedule.succeeded();
                release(attempted);
                attempted = null;
                behindSince = schedule.hasChanges() ? nanoTime.getAsLong() : null;
            } else {
                schedule.failed(nanoTime.getAsLong());
            }
        } finally {
            lock.unlock();
        }
    }

    /** Waits until an attempt is due, or the server starts rejecting the stream. */
    private void awaitDue(boolean refusedBefore) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = schedule.left(nanoTime.getAsLong()).orElse(Long.MAX_VALUE);
            while (left > 0 && (refusedBefore || !inputs.isStreamRefused())) {
                var _ = wake.awaitNanos(Math.min(left, LOOK_AT_STREAM.toNanos()));
                left = schedule.left(nanoTime.getAsLong()).orElse(Long.MAX_VALUE);
            }
        } finally {
            lock.unlock();
        }
    }

    private void awaitChange(long nanos) throws InterruptedException {
        lock.lockInterruptibly();
        try {
            long left = nanos;
            while (!schedule.hasChanges() && left > 0) {
                left = wake.awaitNanos(left);
            }
        } finally {
            lock.unlock();
        }
    }

    private static void release(@Nullable AcknowledgementHold hold) {
        if (hold != null) {
            hold.close();
        }
    }

    /** Stops watching. Call it from the rendering thread. */
    @Override
    public void close() {
        inputs.close();
        lock.lock();
        try {
            closed = true;
            release(waiting);
            release(attempted);
        } finally {
            lock.unlock();
        }
    }
}
