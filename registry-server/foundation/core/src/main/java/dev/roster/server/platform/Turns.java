package dev.roster.server.platform;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Gives each due object of a background job its turn, so that neither a failing object nor a slow host holds up the others.
 *
 * <p>Objects keep their place in the queue from round to round, and hosts alternate. A turn that takes longer than
 * {@link #PATIENCE} goes on, but frees its slot for the next one. Call {@link #round} from one thread.
 */
public final class Turns {
    /** How long a turn keeps another from starting, unless they have the same host. */
    public static final Duration PATIENCE = Duration.ofSeconds(1);
    private static final int WRITERS = 4;

    private final int slots;
    private final int ofAHost;
    private final Executor threads;
    private final InstantSource clock;

    /** By host and object. Guarded by this, as are the next two. */
    private final SequencedMap<Object, SequencedMap<Object, Turn>> waiting = new LinkedHashMap<>();
    private final Map<Object, Running> running = new HashMap<>();
    /** The objects that have run since the round began, which may have been found due before that. */
    private final Set<Object> served = new HashSet<>();

    private final AtomicReference<@Nullable RuntimeException> failure = new AtomicReference<>();

    /**
     * The work that is due for an object.
     *
     * @param host what the work may have to wait for; compared by {@code equals}, like the object
     */
    public record Turn(Object object, Object host, Runnable work) {}

    private record Running(Object host, Instant since) {}

    /**
     * Creates an empty queue.
     *
     * @param slots how many turns run at once, without the slow ones
     * @param ofAHost how many of one host run at once, with the slow ones
     */
    public Turns(int slots, int ofAHost, Executor threads, InstantSource clock) {
        this.slots = slots;
        this.ofAHost = ofAHost;
        this.threads = threads;
        this.clock = clock;
    }

    /** Creates a queue for writes that may wait for the Git host or a secret store of their namespace, and keep their order there. */
    public static Turns oneOfEachHost(Executor threads, InstantSource clock) {
        return new Turns(WRITERS, 1, threads, clock);
    }

    /** Creates a queue that runs on the job's thread. An exception ends the round, and the next one begins with the others. */
    public static Turns onCallingThread() {
        return new Turns(1, 1, Runnable::run, InstantSource.fixed(Instant.EPOCH));
    }

    /** Runs a round for objects that wait for no host but the store. */
    public <T> void round(Collection<T> due, Consumer<T> work) {
        round(() -> due.stream().map(one -> new Turn(one, this, () -> work.accept(one))).toList());
    }

    /**
     * Queues the turns that are due, drops those that no longer are, and starts as many as there is room for. Then throws
     * the exception of a turn that has failed since the last round, for the scheduler to log and count.
     */
    public void round(Supplier<List<Turn>> due) {
        synchronized (this) {
            served.clear();
            served.addAll(running.keySet());
        }
        queue(due.get());
        RuntimeException earlier = failure.getAndSet(null);
        for (Turn turn = next(); turn != null; turn = failure.get() == null ? next() : null) {
            Turn first = turn;
            threads.execute(() -> work(first));
        }
        RuntimeException thrown = earlier != null ? earlier : failure.getAndSet(null);
        if (thrown != null) {
            throw thrown;
        }
    }

    /** Drops the turns that wait, as when this member is no longer the leader. */
    public synchronized void clear() {
        waiting.clear();
    }

    private synchronized void queue(List<Turn> due) {
        Map<Object, Object> hosts = new HashMap<>();
        for (Turn turn : due) {
            if (!served.contains(turn.object)) {
                hosts.put(turn.object, turn.host);
                waiting.computeIfAbsent(turn.host, _ -> new LinkedHashMap<>()).put(turn.object, turn);
            }
        }
        waiting.forEach((host, turns) -> turns.keySet().removeIf(object -> !host.equals(hosts.get(object))));
        waiting.values().removeIf(Map::isEmpty);
    }

    private void work(Turn first) {
        for (Turn turn = first; turn != null; turn = next()) {
            try {
                turn.work.run();
            } catch (RuntimeException e) {
                failure.set(e);
                return;
            } finally {
                synchronized (this) {
                    running.remove(turn.object);
                }
            }
        }
    }

    /** Takes the first turn of the host with the fewest running ones. */
    private synchronized @Nullable Turn next() {
        Instant now = clock.instant();
        Map<Object, Integer> ofHosts = new HashMap<>();
        int taken = 0;
        for (Running one : running.values()) {
            ofHosts.merge(one.host, 1, Integer::sum);
            taken += Duration.between(one.since, now).abs().compareTo(PATIENCE) < 0 ? 1 : 0;
        }
        Object chosen = null;
        int fewest = ofAHost;
        for (Object host : waiting.keySet()) {
            int count = ofHosts.getOrDefault(host, 0);
            if (count < fewest) {
                chosen = host;
                fewest = count;
            }
            if (fewest == 0) {
                break;
            }
        }
        SequencedMap<Object, Turn> turns = chosen == null || taken >= slots ? null : waiting.remove(chosen);
        if (turns == null) {
            return null;
        }
        Turn turn = turns.pollFirstEntry().getValue();
        if (!turns.isEmpty()) {
            waiting.put(turn.host, turns);
        }
        running.put(turn.object, new Running(turn.host, now));
        served.add(turn.object);
        return turn;
    }
}
