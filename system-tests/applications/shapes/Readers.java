package shapes;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Threads that read the running application's values all the time, as its requests would. */
final class Readers {

    record Sighting(int index, String value) {}

    private record Watch(List<String> before, List<Integer> edited, Set<Sighting> seen) {}

    private static final int THREADS = 2;
    /** A wrong value may last for microseconds, so the edited beans are read in bursts. */
    private static final long BURST_NANOS = 100_000;
    private static final long PAUSE_NANOS = 200_000;
    private static final long IDLE_PAUSE_NANOS = 5_000_000;

    final LongAdder reads = new LongAdder();
    private final List<Supplier<String>> values;
    private final List<Integer> concurrent;
    private volatile Watch watch;
    private volatile boolean refreshing;

    /** @param concurrent the indexes of the values to read */
    Readers(List<Supplier<String>> values, List<Integer> concurrent) {
        this.values = values;
        this.concurrent = concurrent;
        for (int i = 0; i < THREADS; i++) {
            Thread thread = new Thread(this::run, "reader-" + i);
            thread.setDaemon(true);
            thread.start();
        }
    }

    /** Begins a step. The result fills with whatever differs from the values before it, until the next step begins. */
    Set<Sighting> watch(List<String> before, List<Integer> edited) {
        watch = new Watch(before, edited, ConcurrentHashMap.newKeySet());
        return watch.seen();
    }

    <T> T during(Supplier<T> refresh) {
        refreshing = true;
        try {
            return refresh.get();
        } finally {
            refreshing = false;
        }
    }

    private void run() {
        for (int round = 0;; round++) {
            Watch current = watch;
            if (current != null) {
                read(current, round % 4 == 0 ? concurrent : current.edited());
                for (long began = System.nanoTime(); refreshing && System.nanoTime() - began < BURST_NANOS;) {
                    read(current, current.edited());
                }
            }
            LockSupport.parkNanos(refreshing ? PAUSE_NANOS : IDLE_PAUSE_NANOS);
        }
    }

    private void read(Watch current, List<Integer> indexes) {
        for (int index : indexes) {
            String value = values.get(index).get();
            // A read that ends in the next step may have that step's value.
            if (!value.equals(current.before().get(index)) && watch == current) {
                current.seen().add(new Sighting(index, value));
            }
        }
        reads.add(indexes.size());
    }
}
