package dev.roster.server.subscriber;

import dev.roster.server.registry.name.InstanceKey;
import java.time.Duration;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.SequencedMap;
import java.util.SequencedSet;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * This member's streams that belong to a registered instance, and the recent signs of life of such instances.
 * Thread-safe; never blocks for long.
 */
final class InstanceConnections {

    /** Longer than a closed connection waits for its verdict. */
    private static final Duration MEMORY = CrashDetector.GIVE_UP.plusSeconds(15);

    /** Two members, or a member and an agent, see one event up to this far apart. */
    private static final Duration SAME_TIME = Duration.ofSeconds(1);

    private final LongSupplier nanoTime;
    private final Map<InstanceKey, Integer> open = new HashMap<>();

    /** The open streams from each address, the oldest first. */
    private final Map<String, SequencedSet<Stream>> openFrom = new HashMap<>();

    // Each of these has its oldest entry first.
    private final SequencedMap<InstanceKey, Long> endedAt = new LinkedHashMap<>();
    private final SequencedMap<InstanceKey, Long> reportedAt = new LinkedHashMap<>();
    private final SequencedMap<String, Closes> closesFrom = new LinkedHashMap<>();

    /** An open stream; equal only to itself. */
    static final class Stream {
        private final InstanceKey instance;
        private final String address;
        private final long openedAt;

        private Stream(InstanceKey instance, String address, long openedAt) {
            this.instance = instance;
            this.address = address;
            this.openedAt = openedAt;
        }
    }

    /** The instance whose stream an address has closed last, and when it last closed that of another. */
    private record Closes(InstanceKey instance, long at, @Nullable Long otherAt) {
        @Nullable
        Long lastExcept(InstanceKey one) {
            return instance.equals(one) ? otherAt : Long.valueOf(at);
        }
    }

    /**
     * What a member knows about a closed connection.
     *
     * @param alive whether the instance has a stream, or has shown a sign of life since
     * @param othersClosed whether streams of other instances from the same address were closed at that time
     * @param othersSurvived whether a stream from that address has outlived it
     */
    record Evidence(boolean alive, boolean othersClosed, boolean othersSurvived) {
        Evidence and(Evidence other) {
            return new Evidence(alive || other.alive, othersClosed || other.othersClosed,
                    othersSurvived || other.othersSurvived);
        }

        /**
         * An address that loses all of its streams at once is more likely a proxy that restarts.
         *
         * @param proxied whether it is known to be a proxy, so that this holds for a single stream too
         */
        boolean showsCrash(boolean proxied) {
            return !alive && (othersSurvived || !(proxied || othersClosed));
        }
    }

    InstanceConnections(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    /** @param address the other end of its TCP connection, which may be a proxy */
    synchronized Stream opened(InstanceKey instance, String address) {
        Stream stream = new Stream(instance, address, nanoTime.getAsLong());
        open.merge(instance, 1, Integer::sum);
        openFrom.computeIfAbsent(address, _ -> new LinkedHashSet<>()).add(stream);
        return stream;
    }

    /**
     * Records the end of a stream; call it once.
     *
     * @param remember false if the instance is not registered, which bounds the memory
     */
    synchronized void ended(Stream stream, boolean byClient, boolean remember) {
        open.computeIfPresent(stream.instance, (_, count) -> count == 1 ? null : count - 1);
        openFrom.computeIfPresent(stream.address, (_, all) -> all.remove(stream) && all.isEmpty() ? null : all);
        if (!remember) {
            return;
        }
        long now = nanoTime.getAsLong();
        endedAt.putLast(stream.instance, now);
        if (byClient) {
            Closes before = closesFrom.get(stream.address);
            closesFrom.putLast(stream.address,
                    new Closes(stream.instance, now, before == null ? null : before.lastExcept(stream.instance)));
        }
    }

    /** Records a sign of life other than a stream. */
    synchronized void reported(InstanceKey instance) {
        reportedAt.putLast(instance, nanoTime.getAsLong());
    }

    /**
     * Returns what is known here about a connection that closed some time ago.
     *
     * @param address empty if an agent has reported it
     */
    synchronized Evidence evidence(InstanceKey instance, String address, Duration ago) {
        long closedAt = nanoTime.getAsLong() - ago.toNanos();
        long shortlyBefore = closedAt - SAME_TIME.toNanos();
        Closes closes = closesFrom.get(address);
        SequencedSet<Stream> others = openFrom.get(address);
        // A stream that ended later is judged by itself.
        return new Evidence(
                open.containsKey(instance) || isAfter(endedAt.get(instance), closedAt)
                        || isAfter(reportedAt.get(instance), shortlyBefore),
                closes != null && isAfter(closes.lastExcept(instance), shortlyBefore),
                others != null && !isAfter(others.getFirst().openedAt, closedAt));
    }

    synchronized boolean remembersAny() {
        return !endedAt.isEmpty() || !reportedAt.isEmpty();
    }

    synchronized void forgetOld() {
        long oldest = nanoTime.getAsLong() - MEMORY.toNanos();
        forget(endedAt, Long::longValue, oldest);
        forget(reportedAt, Long::longValue, oldest);
        forget(closesFrom, Closes::at, oldest);
    }

    private static <V> void forget(SequencedMap<?, V> entries, ToLongFunction<V> time, long oldest) {
        while (!entries.isEmpty() && !isAfter(time.applyAsLong(entries.firstEntry().getValue()), oldest)) {
            entries.pollFirstEntry();
        }
    }

    private static boolean isAfter(@Nullable Long time, long other) {
        return time != null && time - other > 0;
    }
}
