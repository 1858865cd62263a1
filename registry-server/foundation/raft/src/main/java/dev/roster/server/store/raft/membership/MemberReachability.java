package dev.roster.server.store.raft.membership;

import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.MultiGauge;
import io.micrometer.core.instrument.MultiGauge.Row;
import io.micrometer.core.instrument.Tags;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports unreachable members, stalled members and a missing leader through metrics and the log: one line when the
 * condition begins, one when it ends. Brief interruptions are ignored, and a flapping member counts as unreachable
 * until it is stable.
 *
 * <p>Used by one thread; any thread may read the metrics.
 */
public final class MemberReachability {

    private static final Logger LOG = LoggerFactory.getLogger(MemberReachability.class);

    /** Time between checks. */
    static final Duration INTERVAL = Duration.ofSeconds(1);

    /** Longer than a normal election, and than the delay of a member that is merely busy. */
    static final Duration PATIENCE = Duration.ofSeconds(4);

    /** Members that are started together need not be ready together. */
    static final Duration PATIENCE_AT_START = Duration.ofSeconds(20);

    /** Consecutive checks that a member must pass to count as reachable again. */
    private static final int STEADY = 3;

    private final String self;
    private final Supplier<List<Entry>> members;
    private final Supplier<@Nullable String> leader;
    private final Supplier<Set<String>> stalled;
    private final LongSupplier nanoTime;
    private final MemberGauges lags;
    private final MemberGauges stalls;
    private final Set<String> toldOfStall = new HashSet<>();
    private final Map<String, Absence> absences = new HashMap<>();
    private final Set<String> met = new HashSet<>();
    private final long startedAt;
    private long lookedAt;
    private boolean hadLeader;
    private boolean toldOfNoLeader;
    private volatile long leaderSeen;
    private volatile int unreachable;
    private volatile int replicas;
    private volatile int replicasDown;

    /**
     * A member's status as this member sees it.
     *
     * @param voter whether it is a voter
     * @param replica whether it is a read replica
     * @param reached whether it can be reached; true for this member
     * @param counts whether its responses count toward a majority; false after it has lost its data
     * @param lag committed entries that it lacks; NaN unless this member leads
     */
    public record Entry(String member, boolean voter, boolean replica, boolean reached, boolean counts, double lag) {}

    private static final class Absence {
        private final long since;
        private int answered;
        private boolean told;

        Absence(long since) {
            this.since = since;
        }
    }

    /**
     * Creates the monitor and registers its metrics.
     *
     * @param self the name of this member
     * @param members all members, including this one; empty while it has not joined a cluster
     * @param leader the leader as far as this member knows, or null
     * @param stalled the members that stay behind the leader without progress
     */
    public MemberReachability(String self, Supplier<List<Entry>> members, Supplier<@Nullable String> leader,
            Supplier<Set<String>> stalled, LongSupplier nanoTime, MeterRegistry meters) {
        this.self = self;
        this.members = members;
        this.leader = leader;
        this.stalled = stalled;
        this.nanoTime = nanoTime;
        this.startedAt = nanoTime.getAsLong();
        this.lookedAt = startedAt;
        this.leaderSeen = startedAt;
        Gauge.builder("roster.cluster.unreachable", this, call -> call.unreachable)
                .description("Voters and learners that this member cannot reach").register(meters);
        Gauge.builder("roster.cluster.replicas", this, call -> call.replicas)
                .description("Read replicas on the member list").register(meters);
        Gauge.builder("roster.cluster.replicas.down", this, call -> call.replicasDown)
                .description("Read replicas that are stalled, or that this member cannot reach").register(meters);
        Gauge.builder("roster.cluster.leaderless", this, MemberReachability::leaderless).baseUnit("seconds")
                .description("Time for which this member has known no leader, and may be behind; 0 while there is one")
                .register(meters);
        this.lags = new MemberGauges(MultiGauge.builder("roster.cluster.lag")
                .description("Committed entries that a member has not acknowledged; all, if it has not responded yet"
                        + " or lost its data; leader only")
                .register(meters));
        this.stalls = new MemberGauges(MultiGauge.builder("roster.cluster.stalled")
                .description("1 while a member is behind, cut off or blocked, or has diverged").register(meters));
    }

    private double leaderless() {
        return leader.get() != null ? 0 : (nanoTime.getAsLong() - leaderSeen) / 1e9;
    }

    /** Runs a check, at most once per interval. */
    public void look() {
        long now = nanoTime.getAsLong();
        if (now - lookedAt < INTERVAL.toNanos()) {
            return;
        }
        lookedAt = now;
        List<Entry> all = members.get();
        if (!all.isEmpty()) {
            all.stream().filter(entry -> !entry.member.equals(self)).forEach(entry -> look(entry, all, now));
            Set<String> names = all.stream().map(Entry::member).collect(Collectors.toSet());
            absences.keySet().retainAll(names);
            toldOfStall.retainAll(names);
            met.retainAll(names);
            // This member logs its own stall with the reason, and unreachable members are reported as such.
            names.stream().filter(member -> !member.equals(self) && !absences.containsKey(member))
                    .forEach(member -> lookForStall(member, all));
            unreachable = (int) all.stream().filter(entry -> !entry.replica && isAbsent(entry)).count();
            replicas = (int) all.stream().filter(Entry::replica).count();
            replicasDown = (int) all.stream().filter(Entry::replica)
                    .filter(entry -> isDown(entry, now) || stalled.get().contains(entry.member))
                    .count();
            lookForLeader(now);
            measure(all);
        }
    }

    private boolean isDown(Entry replica, long now) {
        Absence absence = absences.get(replica.member);
        return !replica.reached && absence != null && now - absence.since >= DeadReplicas.SILENT_AFTER.toNanos();
    }

    private boolean isAbsent(Entry entry) {
        Absence absence = absences.get(entry.member);
        return absence != null && absence.told;
    }

    private void look(Entry entry, List<Entry> all, long now) {
        String member = entry.member;
        if (entry.replica) {
            // It was running when it was added.
            met.add(member);
        }
        if (!entry.reached) {
            Absence absence = absences.computeIfAbsent(member,
                    _ -> new Absence(met.contains(member) ? now : startedAt));
            absence.answered = 0;
            Duration away = Duration.ofNanos(now - absence.since);
            if (!absence.told && isOver(away, met.contains(member))) {
                absence.told = true;
                LOG.atLevel(hasMajority(all) ? Level.WARN : Level.ERROR).log("{} has not reached {} for {} s. {}", self,
                        member, away.toSeconds(), consequence(all));
            }
            return;
        }
        met.add(member);
        Absence absence = absences.get(member);
        if (absence != null && ++absence.answered == STEADY) {
            absences.remove(member);
            if (absence.told) {
                LOG.info("{} reaches {} again, after {} s. {}", self, member,
                        Duration.ofNanos(now - absence.since).toSeconds(), consequence(all));
            }
        }
    }

    private void lookForStall(String member, List<Entry> all) {
        if (stalled.get().contains(member)) {
            if (toldOfStall.add(member)) {
                LOG.warn("{} is stalled: {} reaches it, but it stays behind the leader without progress. {}", member,
                        self, consequence(all));
            }
        } else if (toldOfStall.remove(member)) {
            LOG.info("{} no longer counts {} as stalled. {}", self, member, consequence(all));
        }
    }

    private static boolean isOver(Duration time, boolean known) {
        return time.compareTo(known ? PATIENCE : PATIENCE_AT_START) >= 0;
    }

    private boolean hasMajority(List<Entry> all) {
        return answering(all) > voters(all) / 2;
    }

    private static long voters(List<Entry> all) {
        return all.stream().filter(Entry::voter).count();
    }

    private long answering(List<Entry> all) {
        return all.stream().filter(entry -> entry.voter && entry.reached && entry.counts)
                .filter(entry -> !stalled.get().contains(entry.member)).count();
    }

    private String consequence(List<Entry> all) {
        String count = answering(all) + " of " + voters(all) + " members";
        if (!hasMajority(all) || stalled.get().contains(self)) {
            return "Writes are rejected here: " + count;
        }
        return (leader.get() == null ? "Writes wait for a leader: " : "Writes go on: ") + count;
    }

    private void lookForLeader(long now) {
        String leads = leader.get();
        Duration without = Duration.ofNanos(now - leaderSeen);
        if (leads == null) {
            if (!toldOfNoLeader && isOver(without, hadLeader)) {
                toldOfNoLeader = true;
                LOG.error("{} has known no leader for {} s. Writes are rejected here, reads may be stale", self,
                        without.toSeconds());
            }
            return;
        }
        if (toldOfNoLeader) {
            toldOfNoLeader = false;
            LOG.info("{} leads, after {} had known no leader for {} s. Writes are accepted again", leads, self,
                    without.toSeconds());
        }
        hadLeader = true;
        leaderSeen = now;
    }

    private void measure(List<Entry> all) {
        lags.set(all.stream().filter(entry -> !Double.isNaN(entry.lag))
                .collect(Collectors.toMap(Entry::member, Entry::lag)));
        stalls.set(all.stream()
                .collect(Collectors.toMap(Entry::member, entry -> stalled.get().contains(entry.member) ? 1.0 : 0.0)));
    }

    /** A gauge for each member that has a value. */
    private static final class MemberGauges {
        private final MultiGauge gauges;
        private volatile Map<String, Double> values = Map.of();

        MemberGauges(MultiGauge gauges) {
            this.gauges = gauges;
        }

        void set(Map<String, Double> measured) {
            boolean others = !measured.keySet().equals(values.keySet());
            values = measured;
            if (others) {
                gauges.register(measured.keySet().stream().<Row<?>>map(member -> Row.of(Tags.of("member", member),
                        () -> values.getOrDefault(member, Double.NaN))).toList(), true);
            }
        }
    }
}
