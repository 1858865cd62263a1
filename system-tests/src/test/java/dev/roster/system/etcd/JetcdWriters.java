package dev.roster.system.etcd;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.KV;
import io.etcd.jetcd.KeyValue;
import java.util.Collection;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** Threads that put new keys until they are closed, each key once, and remember what was acknowledged. */
final class JetcdWriters implements AutoCloseable {

    private static final int THREADS = 6;

    private final ExecutorService threads = Executors.newFixedThreadPool(THREADS);
    private final Collection<Write> acknowledged = new ConcurrentLinkedQueue<>();
    private final AtomicInteger tried = new AtomicInteger();
    private final AtomicInteger failed = new AtomicInteger();

    /** A write that was carried out twice has version 2. */
    record Write(String key, long revision, long version) {

        static Write of(KeyValue stored) {
            return new Write(stored.getKey().toString(UTF_8), stored.getModRevision(), stored.getVersion());
        }
    }

    JetcdWriters(KV kv, String prefix) {
        for (int i = 0; i < THREADS; i++) {
            threads.execute(() -> {
                while (!threads.isShutdown()) {
                    put(kv, prefix + tried.incrementAndGet());
                }
            });
        }
    }

    Collection<Write> acknowledged() {
        return acknowledged;
    }

    int failed() {
        return failed.get();
    }

    /** Waits for the puts that are under way. */
    @Override
    public void close() {
        threads.close();
    }

    private void put(KV kv, String key) {
        try {
            long revision = kv.put(ByteSequence.from(key, UTF_8), ByteSequence.EMPTY)
                    .orTimeout(Side.PATIENCE.toSeconds(), TimeUnit.SECONDS).join().getHeader().getRevision();
            acknowledged.add(new Write(key, revision, 1));
        } catch (CompletionException e) {
            failed.incrementAndGet();
        }
    }
}
