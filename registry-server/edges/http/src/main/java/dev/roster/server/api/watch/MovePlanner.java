package dev.roster.server.api.watch;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Decides how many streams this member asks to move in one round, and where. Each member's share is in proportion to its
 * limit. All members plan independently, and each gives up only part of its own excess, so they do not overshoot.
 *
 * <p>Clients may be unable to reach a member: it is not in their list, or their load balancer has session affinity. A
 * member that gains nothing is therefore left out, longer each time, or clients would reconnect for ever. Not thread-safe.
 */
final class MovePlanner {

    /** A deviation from the share by this many streams, or by a tenth, is accepted. */
    static final int TOLERATED_STREAMS = 5;

    /** A client that has not moved this long after the request is taken to stay. */
    static final Duration MOVE_TIME = Duration.ofSeconds(20);

    private static final int MIN_MOVES = 4;
    private static final int MAX_MOVES = 100;
    private static final int MAX_MOVES_PERCENT = 2;

    /** A target is judged once this many streams should have reached it, if clients choose members at random. */
    private static final int EXPECTED_ARRIVALS = 5;

    private static final Duration FIRST_EXCLUSION = Duration.ofSeconds(30);
    private static final int MAX_DOUBLINGS = 6;

    /** How long a member that does not respond is remembered: as long as the longest exclusion. */
    private static final Duration RETENTION = FIRST_EXCLUSION.multipliedBy(1L << MAX_DOUBLINGS);

    private final InstantSource clock;
    private final RandomGenerator random;
    private final Map<String, Progress> progress = new HashMap<>();

    MovePlanner(InstantSource clock, RandomGenerator random) {
        this.clock = clock;
        this.random = random;
    }

    /**
     * Returns one target for each stream that should move now.
     *
     * @param movable how many of this member's streams can be asked
     * @param leaving how many were asked recently and are still here. A busy client reads the request late
     * @param others the other members that accept streams
     */
    List<MemberLoad> plan(MemberLoad own, int movable, int leaving, List<MemberLoad> others) {
        Instant now = clock.instant();
        progress.values().removeIf(one -> one.lastSeen.plus(RETENTION).isBefore(now));
        others.forEach(other -> progressOf(other).judge(other, others.size() + 1, now));
        List<MemberLoad> usable = others.stream().filter(other -> !now.isBefore(progressOf(other).excludedUntil))
                .toList();
        double fill = (double) (own.streams() + usable.stream().mapToLong(MemberLoad::streams).sum())
                / (own.limit() + usable.stream().mapToLong(MemberLoad::limit).sum());
        List<MemberLoad> targets = usable.stream().filter(other -> room(other, fill) > 0).toList();
        long excess = (long) -room(own, fill);
        if (excess < 1 || (isNearShare(own, fill) && targets.stream().allMatch(other -> isNearShare(other, fill)))) {
            progress.values().forEach(one -> one.asked = 0);
            return List.of();
        }
        int most = Math.min(movable, Math.clamp(own.streams() * MAX_MOVES_PERCENT / 100, MIN_MOVES, MAX_MOVES));
        List<MemberLoad> moves = Stream.generate(() -> draw(targets, fill))
                .limit(Math.clamp((excess - leaving + 1) / 2, 0, most))
                .toList();
        moves.forEach(target -> progressOf(target).asked++);
        return moves;
    }

    private static double room(MemberLoad load, double fill) {
        return fill * load.limit() - load.streams();
    }

    private static boolean isNearShare(MemberLoad load, double fill) {
        return Math.abs(room(load, fill)) <= Math.max(TOLERATED_STREAMS, fill * load.limit() / 10);
    }

    /** Draws a target with a probability in proportion to its room. */
    private MemberLoad draw(List<MemberLoad> targets, double fill) {
        double left = random.nextDouble() * targets.stream().mapToDouble(target -> room(target, fill)).sum();
        for (MemberLoad target : targets) {
            left -= room(target, fill);
            if (left < 0) {
                return target;
            }
        }
        return targets.getLast();
    }

    private Progress progressOf(MemberLoad load) {
        return progress.computeIfAbsent(load.member(), _ -> new Progress());
    }

    /** Whether the streams that were meant for a member arrive there. */
    private static final class Progress {
        private long streamsBefore;
        private int asked;
        private int failures;
        private Instant excludedUntil = Instant.MIN;
        private Instant lastSeen = Instant.MIN;

        void judge(MemberLoad load, int members, Instant now) {
            lastSeen = now;
            if (asked >= EXPECTED_ARRIVALS * members) {
                if ((load.streams() - streamsBefore) * EXPECTED_ARRIVALS * members < asked) {
                    excludedUntil = now.plus(FIRST_EXCLUSION.multipliedBy(1L << failures));
                    failures = Math.min(MAX_DOUBLINGS, failures + 1);
                } else {
                    failures = Math.max(0, failures - 1);
                }
                asked = 0;
            }
            if (asked == 0) {
                streamsBefore = load.streams();
            }
        }
    }
}
