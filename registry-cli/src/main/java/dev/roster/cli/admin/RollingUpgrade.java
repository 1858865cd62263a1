package dev.roster.cli.admin;

import dev.roster.api.cluster.ClusterStatus;
import dev.roster.cli.command.Refused;
import java.lang.module.ModuleDescriptor.Version;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Restarts the members of a cluster one at a time, the leader last and after a leadership transfer. A member is
 * restarted only when all are healthy, so a failure takes down at most one. It can also downgrade, so the
 * cluster must not finalize an upgrade while it runs. Single use, not thread-safe.
 */
final class RollingUpgrade {
    private static final Duration POLL = Duration.ofMillis(500);

    /** How long to wait for a cluster that is unhealthy at the start: just enough for an election. */
    private static final Duration AT_FIRST = Duration.ofSeconds(10);

    private static final int HAND_OVERS = 5;
    private static final Pattern SERIES = Pattern.compile("\\d+\\.\\d+");

    private final Fleet fleet;
    private final Plan plan;
    private final Consumer<String> say;
    private final List<String> members;
    private final Set<String> done;
    private final Map<String, Seen> seen = new HashMap<>();
    private int restarted;

    /** Access to the members, and the clock. */
    interface Fleet {

        /** Reads a member's status. */
        Seen look(String member) throws Refused, InterruptedException;

        /** Asks the leader to hand over. */
        void handOver(String leader, String successor) throws Refused, InterruptedException;

        /** Keeps a member from finalizing the upgrade by itself for a time; zero ends that. */
        void postponeFinalizing(String member, Duration time) throws Refused, InterruptedException;

        /** Restarts a member; may return before it has stopped or started. */
        void restart(String member) throws Refused, InterruptedException;

        long nanoTime();

        void sleep(Duration time) throws InterruptedException;
    }

    /**
     * A member's reported status.
     *
     * @param process changes with each restart
     */
    record Seen(ClusterStatus status, boolean ready, String process) {

        ClusterStatus.Member self() {
            return status.members().stream().filter(member -> member.id().equals(status.member())).findFirst()
                    .orElse(new ClusterStatus.Member(status.member(), null, false, true));
        }
    }

    /**
     * The operator's options.
     *
     * @param version the version that each member must report afterwards, null for any; members already on it are
     *     skipped
     * @param skipped members that are left alone
     * @param timeout how long members may take to be healthy after a restart
     * @param settle how long they must stay healthy before the next restart
     * @param outage whether a restart may cause a loss of quorum
     */
    record Plan(@Nullable String version, Set<String> skipped, Duration timeout, Duration settle, boolean outage) {}

    RollingUpgrade(List<String> members, Fleet fleet, Plan plan, Consumer<String> say) {
        this.members = List.copyOf(members);
        this.fleet = fleet;
        this.plan = plan;
        this.say = say;
        this.done = new LinkedHashSet<>(plan.skipped().stream().sorted().toList());
    }

    /** Restarts a member that is down or not ready, which would keep {@link #run} from beginning. */
    void repair(String member) throws Refused, InterruptedException {
        if (!members.contains(member)) {
            throw new Refused("--repair=" + member + " is not a member: the members are " + members + ".");
        }
        if (isReady(member)) {
            throw new Refused("Nothing was restarted: " + member + " is ready, and needs no --repair.");
        }
        say.accept(member + " restarts");
        fleet.restart(member);
        restarted++;
        awaitWell(Map.of(), plan.timeout(), Duration.ZERO);
    }

    private boolean isReady(String member) throws InterruptedException {
        try {
            return fleet.look(member).ready();
        } catch (Refused e) {
            return false;
        }
    }

    /** Returns the final summary. */
    String run() throws Refused, InterruptedException {
        begin();
        for (Optional<String> next = next(); next.isPresent(); next = next()) {
            requireReadableData();
            try {
                postponeFinalizing(longestStep());
                upgrade(next.get());
            } catch (Refused e) {
                throw new Refused(
                        "Stopped at " + next.get() + ": " + e.getMessage() + "\n" + whereItStands(next.get())
                                + pendingUpgrade());
            }
            done.add(next.get());
            restarted++;
        }
        postponeFinalizing(Duration.ZERO);
        awaitWell(Map.of(), plan.timeout(), Duration.ZERO);
        return "Restarted " + restarted + " of " + members.size() + " members. All are healthy, and " + leader()
                + " leads." + pendingUpgrade();
    }

    private String pendingUpgrade() {
        return MembersCommand.pendingUpgrade(of(leader()).status());
    }

    private void begin() throws Refused, InterruptedException {
        for (String skipped : done) {
            if (!members.contains(skipped)) {
                throw new Refused("--skip=" + skipped + " is not a member: the members are " + members + ".");
            }
        }
        try {
            awaitWell(Map.of(), AT_FIRST, Duration.ZERO);
            postponeFinalizing(longestStep());
            // A single poll detects neither a lagging member nor one that has just restarted.
            Duration watched = plan.settle().plus(POLL);
            awaitWell(Map.of(), AT_FIRST.plus(watched), watched);
        } catch (Refused e) {
            throw new Refused("Nothing was restarted: " + e.getMessage()
                    + " All members must be healthy first; remove one that is not, or name it in --repair.");
        }
        long voters = members.stream().filter(this::votes).count();
        if (voters < 3 && !plan.outage()) {
            throw new Refused("Nothing was restarted: with " + voters + (voters == 1 ? " voter" : " voters")
                    + ", nothing can be written while one restarts. Add members, or accept it with --outage.");
        }
        say.accept("All " + members.size() + " members are healthy, and " + leader() + " leads. Data version "
                + Objects.requireNonNullElse(of(leader()).status().dataVersion(), 1)
                + " is in use; a program that does not know it refuses to start.");
        for (String member : members) {
            if (plan.version() != null && plan.version().equals(of(member).self().version()) && done.add(member)) {
                say.accept(member + " runs " + plan.version() + " already");
            }
        }
    }

    /** Learners first: the quorum does not need them if the new program fails. The leader last, so it changes once. */
    private Optional<String> next() {
        return members.stream().filter(member -> !done.contains(member))
                .min(Comparator.comparing((String member) -> member.equals(leader())).thenComparing(this::votes));
    }

    /** The command and the member's start may each take the whole timeout. */
    private Duration longestStep() {
        return plan.timeout().multipliedBy(2).plus(plan.settle()).plus(AT_FIRST);
    }

    private void postponeFinalizing(Duration time) throws Refused, InterruptedException {
        for (String member : members) {
            if (Boolean.FALSE.equals(of(member).status().finalized())) {
                fleet.postponeFinalizing(member, time);
            }
        }
    }

    private void requireReadableData() throws Refused {
        if (seen.values().stream().anyMatch(one -> Boolean.TRUE.equals(one.status().finalized())
                && isEarlierSeries(plan.version(), one.self().version()))) {
            throw new Refused("No member is restarted: the upgrade is finalized, so " + plan.version()
                    + " could not open the data. To go back, restore a backup; see docs/operating/upgrade.md.");
        }
    }

    private void upgrade(String member) throws Refused, InterruptedException {
        relieve(member);
        long began = fleet.nanoTime();
        Map<String, String> replaced = Map.of(member, of(member).process());
        say.accept(member + " restarts");
        fleet.restart(member);
        awaitWell(replaced, plan.timeout().plus(plan.settle()), plan.settle());
        String version = of(member).self().version();
        String runs = version == null ? "an unknown version" : version;
        if (plan.version() != null && !plan.version().equals(version)) {
            throw new Refused("it runs " + runs + ", not " + plan.version()
                    + ". Check that the --restart command installs the new program.");
        }
        say.accept(member + " runs " + runs + " and has caught up (" + since(began).toSeconds() + " s)");
    }

    /** Releases that differ only in their patch number share a data version. False if a version is not known. */
    private static boolean isEarlierSeries(@Nullable String target, @Nullable String running) {
        Matcher one = SERIES.matcher(Objects.requireNonNullElse(target, ""));
        Matcher other = SERIES.matcher(Objects.requireNonNullElse(running, ""));
        return one.lookingAt() && other.lookingAt()
                && Version.parse(one.group()).compareTo(Version.parse(other.group())) < 0;
    }

    private void relieve(String member) throws Refused, InterruptedException {
        Optional<String> successor = members.stream().filter(other -> !other.equals(member) && votes(other))
                .max(Comparator.comparing(done::contains));
        String refusal = "it was elected again";
        for (int attempt = 0; successor.isPresent() && leader().equals(member); attempt++) {
            if (attempt == HAND_OVERS) {
                throw new Refused("it leads, and " + successor.get() + " does not take over: " + refusal);
            }
            say.accept(member + " hands leadership over to " + successor.get());
            try {
                fleet.handOver(member, successor.get());
            } catch (Refused e) {
                // An election may have intervened; the loop checks who the leader is.
                refusal = String.valueOf(e.getMessage());
            }
            fleet.sleep(POLL);
            awaitWell(Map.of(), plan.timeout(), Duration.ZERO);
        }
    }

    /**
     * Waits until all members have stayed healthy for a while without restarting: a crash-looping member is ready
     * between its crashes. Only a fault ends the wait at its timeout, since slow answers do not make a member unhealthy.
     *
     * @param replaced processes that must be gone, by member
     */
    private void awaitWell(Map<String, String> replaced, Duration timeout, Duration settle)
            throws Refused, InterruptedException {
        long began = fleet.nanoTime();
        long wellSince = began;
        boolean well = false;
        while (true) {
            try {
                lookAtAll(replaced);
                if (!well) {
                    well = true;
                    wellSince = fleet.nanoTime();
                }
                if (since(wellSince).compareTo(settle) >= 0) {
                    return;
                }
            } catch (Refused e) {
                well = false;
                if (since(began).compareTo(timeout) >= 0) {
                    throw new Refused("after " + timeout.toSeconds() + " s, " + e.getMessage());
                }
            }
            fleet.sleep(POLL);
        }
    }

    /** Fails with the first problem that it finds. */
    private void lookAtAll(Map<String, String> replaced) throws Refused, InterruptedException {
        // Under load no member is ever level with the leader: each must reach the highest revision of the last poll.
        long revision = seen.values().stream().mapToLong(last -> last.status().revision()).max().orElse(0);
        // Poll all members first, so that an unreachable one is reported before the others' complaints about it.
        List<String> started = new ArrayList<>();
        for (String member : members) {
            Seen now = fleet.look(member);
            Seen last = seen.put(member, now);
            if (last != null && !last.process().equals(now.process())) {
                started.add(member);
            }
        }
        for (String member : members) {
            if (of(member).process().equals(replaced.get(member))) {
                throw new Refused(
                        member + " is still the same process. Check that the --restart command restarts it.");
            }
            if (!of(member).ready()) {
                throw new Refused(member + " is not ready; its log says why.");
            }
        }
        for (String member : members) {
            check(of(member).status(), revision);
        }
        if (!started.isEmpty()) {
            throw new Refused(started.get(0) + " has just started again; its log says why it ended.");
        }
    }

    private void check(ClusterStatus status, long revision) throws Refused {
        // Read replicas that are not being upgraded may come and go.
        List<ClusterStatus.Member> listed = status.members().stream()
                .filter(one -> members.contains(one.id()) || !Boolean.TRUE.equals(one.replica())).toList();
        List<String> known = listed.stream().map(ClusterStatus.Member::id).toList();
        if (!known.equals(members)) {
            throw new Refused(status.member() + " knows the members " + known + ", not " + members + ".");
        }
        for (ClusterStatus.Member other : listed) {
            if (!other.reachable()) {
                throw new Refused(status.member() + " does not reach " + other.id() + ".");
            }
        }
        if (status.leader() == null || !status.leader().equals(leader())) {
            throw new Refused("the members do not agree on a leader.");
        }
        if (status.revision() < revision) {
            throw new Refused(status.member() + " lacks " + (revision - status.revision()) + " revisions.");
        }
    }

    private String whereItStands(String failed) {
        String left = members.stream().filter(member -> !done.contains(member) && !member.equals(failed))
                .collect(Collectors.joining(", "));
        return "Done: " + (done.isEmpty() ? "none" : String.join(", ", done)) + ". Not touched: "
                + (left.isEmpty() ? "none" : left) + ". If " + failed
                + " is down, repair it or start its previous version."
                + " Then run this again"
                + (done.isEmpty() ? "." : " with --skip=" + String.join(",", done) + ".");
    }

    private Seen of(String member) {
        return Objects.requireNonNull(seen.get(member));
    }

    private boolean votes(String member) {
        return of(member).self().voter();
    }

    private String leader() {
        return Objects.requireNonNullElse(of(members.get(0)).status().leader(), "");
    }

    private Duration since(long nanoTime) {
        return Duration.ofNanos(fleet.nanoTime() - nanoTime);
    }
}
