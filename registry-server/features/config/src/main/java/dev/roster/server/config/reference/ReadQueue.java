package dev.roster.server.config.reference;

import dev.roster.server.config.reference.OpenStores.Delay;
import dev.roster.server.config.reference.OpenStores.Read;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Decides when and in which order the secrets of one store are read. Not thread-safe. */
final class ReadQueue {

    /** After so many failures in a row, the other secrets of a round are taken to fail too. */
    private static final int MAX_OUTAGES = 3;

    /** Vault rotates static roles on a timer, some seconds after their TTL has ended. It is polled closely for so long. */
    private static final Duration OVERDUE = Duration.ofSeconds(30);

    /** While a rotation fails, Vault reports a TTL of 0 and tries again every ten seconds. */
    private static final Duration RETRY = Duration.ofSeconds(5);

    /** A rate limit or a lagging replica is reported only when it has delayed a secret for so long. */
    private static final Duration PATIENCE = Duration.ofMinutes(1);

    private final InstantSource clock;
    private final Map<String, Turn> turns = new TreeMap<>();
    private long reads;

    /** What is known of one secret. Its numbers are those of its last reads, with each result. */
    private static final class Turn {
        final String path;
        long tried;
        long answered;
        long failed;
        Set<String> uses = Set.of();
        Instant dueAt = Instant.MAX;
        @Nullable
        Instant delayedSince;
        @Nullable
        Instant rotatesAt;

        Turn(String path) {
            this.path = path;
        }

        boolean isDue(Instant now) {
            return !now.isBefore(dueAt) || isRotating(now);
        }

        /** The TTL is rounded to seconds. */
        boolean isRotating(Instant now) {
            return rotatesAt != null && now.isAfter(rotatesAt.minusSeconds(1)) && now.isBefore(rotatesAt.plus(OVERDUE));
        }
    }

    ReadQueue(InstantSource clock) {
        this.clock = clock;
    }

    /**
     * Sets the secrets that are in use. Those with a new use become due.
     *
     * @param all whether all become due
     */
    void update(Map<String, Set<String>> uses, boolean all) {
        turns.keySet().retainAll(uses.keySet());
        uses.forEach((path, next) -> {
            Turn turn = turns.computeIfAbsent(path, Turn::new);
            if (all || !turn.uses.containsAll(next)) {
                turn.dueAt = Instant.MIN;
            }
            turn.uses = next;
        });
    }

    boolean isEmpty() {
        return turns.isEmpty();
    }

    boolean isAnyDue(Instant now) {
        return turns.values().stream().anyMatch(turn -> turn.isDue(now));
    }

    boolean isAnyRotating(Instant now) {
        return turns.values().stream().anyMatch(turn -> turn.isRotating(now));
    }

    /** Reads the secrets that are due, until the store's rate limit is reached. The others stay due, and have no result yet. */
    Map<String, Read> readDue(Function<String, Read> reader) {
        Instant now = clock.instant();
        Map<String, Read> results = new HashMap<>();
        List<Turn> left = new ArrayList<>(turns.values().stream().filter(turn -> turn.isDue(now)).toList());
        // Those that have waited longest come first. Those that have failed come last, so that they hold up no others.
        left.sort(Comparator.<Turn>comparingLong(turn -> turn.failed).thenComparingLong(turn -> turn.answered));
        Read limit = readUntilThrottled(left, reader, results);
        if (limit != null) {
            // The limit may apply to some paths only, so the others are tried in turn.
            left.sort(Comparator.comparingLong(turn -> turn.tried));
            var _ = readUntilThrottled(left, reader, results);
            left.forEach(turn -> delay(turn, limit, results));
        }
        return results;
    }

    /** Takes secrets from the list, and returns the response that has stopped it, if any. */
    private @Nullable Read readUntilThrottled(List<Turn> left, Function<String, Read> reader,
            Map<String, Read> results) {
        Read last = null;
        int outages = 0;
        while (!left.isEmpty()) {
            Turn turn = left.removeFirst();
            if (last != null && outages == MAX_OUTAGES) {
                turn.dueAt = Instant.MAX;
                results.put(turn.path, last);
                continue;
            }
            last = reader.apply(turn.path);
            turn.tried = ++reads;
            if (last.delay() == null) {
                note(turn, last);
                results.put(turn.path, last);
            } else {
                delay(turn, last, results);
            }
            if (last.delay() == Delay.THROTTLED) {
                return last;
            }
            turn.answered = turn.tried;
            outages = last.isOutage() && last.delay() == null ? outages + 1 : 0;
        }
        return null;
    }

    private void delay(Turn turn, Read read, Map<String, Read> results) {
        Instant now = clock.instant();
        turn.dueAt = read.delay() == Delay.THROTTLED ? Instant.MIN : now.plus(RETRY);
        if (turn.delayedSince == null) {
            turn.delayedSince = now;
        } else if (!now.isBefore(turn.delayedSince.plus(PATIENCE))) {
            results.put(turn.path, read);
        }
    }

    private void note(Turn turn, Read read) {
        Instant now = clock.instant();
        Duration left = read.rotatesIn();
        turn.failed = read.isOutage() ? turn.tried : 0;
        turn.delayedSince = null;
        turn.dueAt = left != null && left.isZero() ? now.plus(RETRY) : Instant.MAX;
        if (left == null || left.isPositive() || turn.rotatesAt == null) {
            turn.rotatesAt = left == null ? null : now.plus(left);
        }
    }
}
