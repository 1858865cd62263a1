package dev.roster.server.agent.relay;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.SavedList;
import dev.roster.server.agent.cache.TokenIdentity;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The Consul writes that wait for a server, in order, and those that a server has then rejected. No server has
 * authorized them, so a write replaces only those with the same credentials. Credentials are not saved: after a restart,
 * a write waits until a caller sends its token again. Thread-safe.
 */
final class ConsulWriteQueue {

    /** Limit (Agent): Consul writes that are queued in an outage. */
    static final int MAX_WRITES = 4096;

    /** Limit (Agent): Size of all queued Consul writes. */
    static final int MAX_QUEUED_BYTES = 2 << 20;

    /** How long a rejection is shown, and a write of an earlier run waits for its token. */
    static final Duration RETENTION = Duration.ofDays(1);

    private static final int MAX_SHOWN = 50;
    private static final int MAX_MESSAGE_LENGTH = 600;
    private static final Logger log = LoggerFactory.getLogger(ConsulWriteQueue.class);

    private final SavedList<Saved> store;
    private final InstantSource clock;

    // Guarded by this.
    private final List<Entry> entries = new ArrayList<>();
    private final List<Saved> restored;
    private final List<Rejection> rejections = new ArrayList<>();
    private Instant waitingSince;
    private boolean changed;
    private boolean fits = true;

    /** @param caller the {@linkplain TokenIdentity#idOf id} of its credentials */
    record Saved(ConsulWrite write, String caller, boolean fromLoopback, long queuedAtMillis) {

        Saved with(ConsulWrite other) {
            return new Saved(other, caller, fromLoopback, queuedAtMillis);
        }
    }

    record Entry(Saved saved, String authorization) {

        ConsulWrite write() {
            return saved.write;
        }

        @Override
        public String toString() {
            return write().toString();
        }
    }

    private record Rejection(ConsulWrite write, String message, Instant at) {}

    ConsulWriteQueue(AnswerCache store, InstantSource clock) {
        this.store = new SavedList<>(store, "writes-1", Saved[].class);
        this.clock = clock;
        this.waitingSince = clock.instant();
        this.restored = new ArrayList<>(this.store.read());
    }

    /** Returns false, and changes nothing, if the queue is full. */
    synchronized boolean add(ConsulWrite write, String authorization, boolean fromLoopback) {
        if (write.kind() == ConsulWrite.Kind.REGISTRATION && entries.reversed().stream()
                .filter(entry -> entry.write().affects(write)).limit(1).anyMatch(last -> last.write().equals(write)
                        && last.authorization.equals(authorization) && last.saved.fromLoopback == fromLoopback)) {
            return true;
        }
        Predicate<Entry> replaced = entry -> write.supersedes(entry.write())
                && entry.authorization.equals(authorization);
        if (!hasRoom(List.of(write), replaced)) {
            return false;
        }
        entries.removeIf(replaced);
        entries.add(entry(write, authorization, fromLoopback));
        if (write.kind() != ConsulWrite.Kind.REPORT) {
            log.info("{}", printable("Queued the " + write + " until a server is available"));
        }
        changed = true;
        notifyAll();
        return true;
    }

    Entry entry(ConsulWrite write, String authorization, boolean fromLoopback) {
        return new Entry(new Saved(write, TokenIdentity.idOf(authorization), fromLoopback, clock.millis()),
                authorization);
    }

    private boolean hasRoom(List<ConsulWrite> added, Predicate<Entry> replaced) {
        var sizes = Stream.of(added.stream(), restored.stream().map(Saved::write),
                entries.stream().filter(replaced.negate()).map(Entry::write))
                .flatMapToInt(writes -> writes.mapToInt(ConsulWrite::size)).summaryStatistics();
        return sizes.getCount() <= MAX_WRITES && sizes.getSum() <= MAX_QUEUED_BYTES;
    }

    /**
     * Queues a registration and its later changes, or a deregistration, again. Returns false while there is no room, or a newer write waits.
     *
     * @param credentials of those writes whose token is known
     */
    synchronized boolean repeat(List<Saved> writes, Map<Saved, String> credentials) {
        Saved first = writes.getFirst();
        // Every service repeats the maintenance of its node, which is no news to the others.
        List<ConsulWrite> shared = writes.stream().map(Saved::write)
                .filter(write -> write.kind() == ConsulWrite.Kind.MAINTENANCE && write.service().isEmpty()).toList();
        if (entries.stream().map(Entry::write).anyMatch(write -> write.affects(first.write) && !shared.contains(write))
                || restored.stream().anyMatch(saved -> saved.write.overrides(first.write))
                || !hasRoom(writes.stream().map(Saved::write).toList(), _ -> false)) {
            return false;
        }
        for (Saved saved : writes) {
            // With one time for all, which keeps their order. A report's own time decides whether it has expired.
            Saved again = new Saved(saved.equals(first) ? saved.write.replacingChecks() : saved.write, saved.caller,
                    saved.fromLoopback, (saved.write.kind() == ConsulWrite.Kind.REPORT ? saved : first).queuedAtMillis);
            String authorization = credentials.get(saved);
            if (authorization == null || !credentials.containsKey(first)) {
                restored.add(again);
                waitingSince = clock.instant();
            } else {
                entries.add(new Entry(again, authorization));
            }
        }
        changed = true;
        notifyAll();
        return true;
    }

    /** Releases the writes that a caller's token had queued before a restart. */
    synchronized void noteCaller(String authorization) {
        String id = restored.isEmpty() ? "" : TokenIdentity.idOf(authorization);
        if (!id.isEmpty() && entries.addAll(restored.stream().filter(saved -> saved.caller.equals(id))
                .map(saved -> new Entry(saved, authorization)).toList())) {
            restored.removeIf(saved -> saved.caller.equals(id));
            entries.sort(Comparator.comparingLong(entry -> entry.saved.queuedAtMillis));
            notifyAll();
        }
    }

    synchronized List<Saved> waiting() {
        return Stream.concat(restored.stream(), entries.stream().map(Entry::saved)).toList();
    }

    /** Returns whether nothing is ready to be sent. */
    synchronized boolean isEmpty() {
        return entries.isEmpty();
    }

    /** Waits for the oldest write, which stays queued until it is {@linkplain #remove removed}. */
    synchronized Entry awaitFirst() throws InterruptedException {
        while (entries.isEmpty()) {
            wait();
        }
        return entries.getFirst();
    }

    Duration age(Entry entry) {
        return Duration.ofMillis(clock.millis() - entry.saved.queuedAtMillis).abs();
    }

    synchronized void remove(Entry entry) {
        changed |= entries.remove(entry);
    }

    /** Notes that a server has applied a write, and drops the earlier ones that it overrides and may change. */
    synchronized void noteApplied(Entry entry, Predicate<Saved> mayChange) {
        ConsulWrite write = entry.write();
        changed |= restored.removeIf(mayChange
                .and(saved -> saved.queuedAtMillis <= entry.saved.queuedAtMillis && write.overrides(saved.write)));
        // A repeated report may be queued behind a newer one.
        changed |= write.kind() == ConsulWrite.Kind.REPORT && entries.removeIf(
                other -> other.saved.queuedAtMillis < entry.saved.queuedAtMillis && write.supersedes(other.write()));
        rejections.removeIf(rejection -> write.overrides(rejection.write));
    }

    synchronized void noteRejected(ConsulWrite write, String reason) {
        noteLost(write, "The servers rejected the queued " + write + ": " + reason);
    }

    private void noteLost(ConsulWrite write, String message) {
        log.error("{}", printable(message));
        rejections.add(new Rejection(write, printable(message), clock.instant()));
        while (rejections.size() > MAX_SHOWN
                || rejections.stream().mapToLong(rejection -> rejection.write.size()).sum() > MAX_QUEUED_BYTES) {
            rejections.removeFirst();
        }
    }

    /** Drops what has expired, and writes changes to disk. */
    void flush() {
        synchronized (this) {
            Instant oldest = clock.instant().minus(RETENTION);
            rejections.removeIf(rejection -> rejection.at.isBefore(oldest));
            if (waitingSince.isBefore(oldest) && !restored.isEmpty()) {
                restored.forEach(saved -> noteLost(saved.write,
                        "The queued " + saved.write + " was dropped: no caller has sent its token since the restart"));
                restored.clear();
                changed = true;
            }
            if (changed) {
                fits = store.write(waiting());
                changed = false;
            }
        }
        store.flush();
    }

    synchronized List<String> troubles() {
        List<String> troubles = new ArrayList<>();
        if (!entries.isEmpty()) {
            troubles.add("Consul writes that wait for a server: " + entries.size());
        }
        if (!fits) {
            troubles.add("The queued Consul writes are too large to be kept across a restart: raise cache.max-size");
        }
        restored.stream().limit(MAX_SHOWN).forEach(saved -> troubles.add(
                printable("Since the restart, the queued " + saved.write + " waits for its token: send it again")));
        rejections.forEach(rejection -> troubles.add(rejection.message));
        return troubles;
    }

    private static String printable(String message) {
        return message.substring(0, Math.min(message.length(), MAX_MESSAGE_LENGTH)).replaceAll("\\p{Cntrl}", " ");
    }
}
