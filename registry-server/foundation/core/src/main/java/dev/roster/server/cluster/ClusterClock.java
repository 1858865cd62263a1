package dev.roster.server.cluster;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The one time that all members use: the median of the voters' clocks. A member whose own clock is further from it than
 * {@link #TOLERANCE} adds the difference. Thread-safe.
 */
public final class ClusterClock implements InstantSource {
    /** Limit (Cluster): How far a member's clock may differ from the others' before it is no longer used. */
    public static final Duration TOLERANCE = Duration.ofSeconds(1);

    private static final String SUBJECT = "cluster/clock";
    private static final int FORMAT = 1;

    /** A reading is exact to half of its round trip. */
    private static final Duration MAX_ROUND_TRIP = Duration.ofMillis(500);
    private static final Duration INTERVAL = Duration.ofSeconds(5);
    private static final Logger log = LoggerFactory.getLogger(ClusterClock.class);

    private final InstantSource own;
    private final LongSupplier nanoTime;
    private volatile long shiftMillis;
    private volatile Map<String, Duration> wrong = Map.of();
    private @Nullable Long comparedAt;

    /**
     * A member's clock, in milliseconds.
     *
     * @param ahead of this member's own clock
     * @param shift what that member adds to it
     */
    private record Reading(long ahead, long shift) {}

    public ClusterClock(InstantSource own, LongSupplier nanoTime) {
        this.own = own;
        this.nanoTime = nanoTime;
    }

    @Override
    public Instant instant() {
        long shift = shiftMillis;
        return shift == 0 ? own.instant() : own.instant().plusMillis(shift);
    }

    @Override
    public long millis() {
        return own.millis() + shiftMillis;
    }

    /** Returns how far a member's own clock is ahead, if it is wrong. */
    public Optional<Duration> errorOf(String member) {
        return Optional.ofNullable(wrong.get(member));
    }

    /** Starts serving the other members' requests. */
    public void open(Peers peers) {
        peers.answer(SUBJECT, _ -> new ValueWriter(FORMAT).fixed(own.millis()).fixed(shiftMillis).toBytes());
    }

    /** Compares the clocks if that is due, and keeps the last result unless a majority responds. Call it often, from one thread. */
    public void compare(Peers peers, ClusterState cluster) {
        if (comparedAt != null && nanoTime.getAsLong() - comparedAt < INTERVAL.toNanos()) {
            return;
        }
        List<ClusterMember> voters = cluster.members().stream().filter(ClusterMember::voter).toList();
        Map<String, CompletableFuture<Optional<Reading>>> asked = new HashMap<>();
        voters.stream().filter(one -> one.reachable() && !one.id().equals(cluster.member()))
                .forEach(one -> asked.put(one.id(), ask(peers, one.id())));
        Map<String, Reading> readings = new HashMap<>(Map.of(cluster.member(), new Reading(0, shiftMillis)));
        asked.forEach((member, answer) -> answer.join().ifPresent(reading -> readings.put(member, reading)));
        long[] sorted = voters.stream().map(one -> readings.get(one.id())).filter(Objects::nonNull)
                .mapToLong(Reading::ahead).sorted().toArray();
        if (sorted.length <= voters.size() / 2) {
            return;
        }
        // Two clocks in the middle cannot outvote each other, so the time that the leader uses goes on.
        Reading leader = readings.getOrDefault(cluster.leader(), new Reading(0, shiftMillis));
        adopt(Math.clamp(leader.ahead + leader.shift, sorted[(sorted.length - 1) / 2], sorted[sorted.length / 2]),
                readings);
        if (sorted.length % 2 == 1 || wrong.isEmpty()) {
            comparedAt = nanoTime.getAsLong();
        }
    }

    private void adopt(long reference, Map<String, Reading> readings) {
        if (Math.abs(reference) <= TOLERANCE.toMillis()) {
            shiftMillis = 0;
        } else if (Math.abs(reference - shiftMillis) > MAX_ROUND_TRIP.toMillis() / 2) {
            shiftMillis = reference;
        }
        Map<String, Duration> found = new HashMap<>();
        readings.forEach((member, reading) -> {
            if (Math.abs(reading.ahead - reference) > TOLERANCE.toMillis()) {
                found.put(member, Duration.ofSeconds(Math.round((reading.ahead - reference) / 1000.0)));
            }
        });
        found.forEach((member, error) -> {
            if (!wrong.containsKey(member)) {
                log.warn(
                        "The clock of {} is {} s {} the cluster's time, and is not used. Synchronize it, for example with NTP",
                        member,
                        error.abs().toSeconds(), error.isNegative() ? "behind" : "ahead of");
            }
        });
        wrong = Map.copyOf(found);
    }

    private CompletableFuture<Optional<Reading>> ask(Peers peers, String member) {
        long sent = nanoTime.getAsLong();
        return peers.ask(member, SUBJECT, new byte[0]).thenApply(answer -> {
            Duration roundTrip = Duration.ofNanos(nanoTime.getAsLong() - sent);
            ValueReader reader = new ValueReader(answer, FORMAT);
            return Optional
                    .of(new Reading(reader.fixed("time") + roundTrip.toMillis() / 2 - own.millis(),
                            reader.fixed("shift")))
                    .filter(_ -> roundTrip.compareTo(MAX_ROUND_TRIP) <= 0);
        }).exceptionally(_ -> Optional.empty());
    }
}
