package dev.roster.server.store.raft.simulation;

import io.atomix.protocols.raft.storage.RaftStorage;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BiConsumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What rewritten classes call in place of the methods of the same names. For files, see {@link FileSubstitutes}.
 * Unlike in production, log files are tiny, so the log is compacted within seconds.
 */
public final class Substitutes {

    private static final Instant START = Instant.parse("2030-01-01T00:00:00Z");
    private static final Duration LONGEST_JOIN = Duration.ofMinutes(1);
    private static final int SEGMENT_BYTES = 16 * 1024;
    private static final int ENTRY_BYTES = 12 * 1024;

    /** Replaces a static method of a class. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Static {
        Class<?> value();
    }

    /** Replaces a method of the first parameter. */
    @Retention(RetentionPolicy.RUNTIME)
    @interface Instance {
    }

    private Substitutes() {}

    /** Includes the time for which the running task has waited for the disk, so that it can measure that. */
    @Static(System.class)
    public static long nanoTime() {
        return EventLoop.current().effectTime();
    }

    @Static(System.class)
    public static long currentTimeMillis() {
        return START.toEpochMilli() + EventLoop.current().nanoTime() / 1_000_000;
    }

    @Static(Instant.class)
    public static Instant now() {
        return START.plusNanos(EventLoop.current().nanoTime());
    }

    /** Seeds each {@code new Random()}. */
    public static long seed() {
        return EventLoop.current().random().nextLong();
    }

    @Instance
    public static long nextLong(SecureRandom random) {
        return seed();
    }

    @Static(UUID.class)
    public static UUID randomUUID() {
        return new UUID(seed(), seed());
    }

    @Static(Collections.class)
    public static void shuffle(List<?> list) {
        Collections.shuffle(list, EventLoop.current().random());
    }

    /** The hash code of a class differs between JVMs, and with it the order of Atomix's sets of members. */
    @Static(Objects.class)
    public static int hash(Object[] values) {
        return values.length == 2 && values[0] instanceof Class<?> type
                ? Objects.hash(type.getName(), values[1])
                : Objects.hash(values);
    }

    @Static(Thread.class)
    public static Thread currentThread() {
        return EventLoop.current().thread();
    }

    @Static(Executors.class)
    public static ExecutorService newSingleThreadExecutor(ThreadFactory threads) {
        return new SimulatedExecutor(1, threads);
    }

    @Static(Executors.class)
    public static ExecutorService newThreadPerTaskExecutor(ThreadFactory threads) {
        return new SimulatedExecutor(1, threads);
    }

    @Static(Executors.class)
    public static ScheduledExecutorService newSingleThreadScheduledExecutor(ThreadFactory threads) {
        return new SimulatedExecutor(1, threads);
    }

    @Static(Executors.class)
    public static ScheduledExecutorService newScheduledThreadPool(int size, ThreadFactory threads) {
        return new SimulatedExecutor(size, threads);
    }

    @Instance
    public static <T> CompletableFuture<T> whenCompleteAsync(CompletableFuture<T> future,
            BiConsumer<? super T, ? super Throwable> action) {
        return future.whenCompleteAsync(action, new SimulatedExecutor(1, Thread::new));
    }

    @Instance
    public static CompletableFuture<Void> thenRunAsync(CompletableFuture<?> future, Runnable action) {
        return future.thenRunAsync(action, new SimulatedExecutor(1, Thread::new));
    }

    @Instance
    public static <T> T join(CompletableFuture<T> future) {
        if (!EventLoop.current().runUntil(future::isDone, LONGEST_JOIN)) {
            throw new AssertionError("a future was not completed within " + LONGEST_JOIN);
        }
        // Not the method that was called: a subclass would call this one again.
        return plain(future).join();
    }

    @Instance
    public static <T> T get(CompletableFuture<T> future, long timeout, TimeUnit unit)
            throws InterruptedException, ExecutionException, TimeoutException {
        EventLoop.current().runUntil(future::isDone, Duration.of(timeout, unit.toChronoUnit()));
        return plain(future).get(0, unit);
    }

    private static <T> CompletableFuture<T> plain(CompletableFuture<T> future) {
        return CompletableFuture.completedFuture(future).thenCompose(same -> same);
    }

    @Instance
    public static RaftStorage.Builder withMaxSegmentSize(RaftStorage.Builder storage, int bytes) {
        return storage.withMaxSegmentSize(SEGMENT_BYTES);
    }

    @Instance
    public static RaftStorage.Builder withMaxEntrySize(RaftStorage.Builder storage, int bytes) {
        return storage.withMaxEntrySize(ENTRY_BYTES);
    }

    @Static(LoggerFactory.class)
    public static Logger getLogger(Class<?> type) {
        return new TraceLogger(type.getSimpleName());
    }

    @Static(LoggerFactory.class)
    public static Logger getLogger(String name) {
        return new TraceLogger(name);
    }
}
