package dev.roster.server.inventory;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.Peers;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SequencedMap;

/** Keeps the reports of agents, and lists those of all members. Thread-safe; a listing blocks for at most two seconds. */
public final class AgentInventory {
    /** Limit (Agent): Agents that a member lists, for a day or until it restarts. */
    static final int MAX_AGENTS = 5000;

    static final Duration KEPT = Duration.ofDays(1);

    /** Three times the interval of reports. */
    static final Duration SILENT_AFTER = Duration.ofSeconds(90);

    private static final Comparator<Agent> WORST_FIRST = Comparator.comparing(Agent::state)
            .thenComparing(agent -> agent.last().report().host())
            .thenComparingInt(agent -> agent.last().report().port())
            .thenComparing(agent -> agent.last().user());

    private final InstantSource clock;
    private final MemberSurvey<Snapshot> survey;

    /** For each user, the oldest report first. Guarded by this, as are the next two. */
    private final Map<String, SequencedMap<AgentId, Received>> byUser = new HashMap<>();
    private int size;
    private Instant incompleteUntil = Instant.MIN;

    /** Worst first. */
    public enum State {
        SILENT, DEGRADED, RUNNING, STOPPED
    }

    /** A report, with its sender and its time of arrival by the receiving member's clock. */
    public record Received(AgentReport report, String user, String address, Instant at) {

        private AgentId id() {
            return new AgentId(user, report.host(), report.port());
        }
    }

    /** An agent with its newest report, and the member that has received that. */
    public record Agent(Received last, String member, State state) {}

    /**
     * A page of the {@code total} agents that match the query.
     *
     * @param inNeed how many of those are silent or degraded
     * @param incomplete whether a member has dropped a report for lack of room
     */
    public record Listing(List<MemberReply> members, int total, int inNeed, boolean incomplete, List<Agent> agents) {}

    private record AgentId(String user, String host, int port) {}

    private record Snapshot(List<Received> reports, boolean incomplete) {}

    /** Registers the handler for requests from other members. */
    public AgentInventory(Peers peers, ClusterView cluster, InstantSource clock) {
        this.clock = clock;
        this.survey = new MemberSurvey<>("inventory/agents", peers, cluster, this::snapshot, AgentInventory::encode,
                AgentInventory::decode);
    }

    /** Keeps a report of a caller that has any role. When full, the user with the most reports loses the oldest. */
    public synchronized void add(Caller caller, AgentReport report) {
        if (caller.rights().highest() == Role.NONE) {
            caller.require(Role.READER, AccessScope.EVERYWHERE);
        }
        Received received = new Received(report, caller.name(), caller.address(), clock.instant());
        if (byUser.computeIfAbsent(caller.name(), _ -> new LinkedHashMap<>()).putLast(received.id(),
                received) == null) {
            size++;
        }
        if (size > MAX_AGENTS) {
            dropOld(received.at());
        }
        if (size > MAX_AGENTS) {
            Collections.max(byUser.values(), Comparator.comparingInt(Map::size)).pollFirstEntry();
            size--;
            incompleteUntil = received.at().plus(KEPT);
        }
    }

    /** Lists agents, the worst first and otherwise by host. */
    public Listing list(Caller caller, ListingQuery query) {
        caller.require(Role.READER, AccessScope.EVERYWHERE);
        MemberSurvey.Result<Snapshot> all = survey.ask();
        Instant now = clock.instant();
        Map<AgentId, Agent> agents = new HashMap<>();
        all.values().forEach((member, snapshot) -> snapshot.reports()
                .forEach(
                        one -> agents.merge(one.id(), new Agent(one, member, state(one, now)), AgentInventory::newer)));
        List<Agent> found = agents.values().stream().filter(agent -> matches(agent.last(), query)).sorted(WORST_FIRST)
                .toList();
        return new Listing(all.members(), found.size(),
                (int) found.stream().filter(agent -> agent.state().compareTo(State.RUNNING) < 0).count(),
                all.values().values().stream().anyMatch(Snapshot::incomplete), query.page(found));
    }

    private static Agent newer(Agent one, Agent other) {
        return other.last().at().isAfter(one.last().at()) ? other : one;
    }

    private static boolean matches(Received one, ListingQuery query) {
        return query.matches(one.report().host(), one.address(), one.user(),
                Objects.requireNonNullElse(one.report().version(), ""));
    }

    private static State state(Received last, Instant now) {
        if (last.report().stopped()) {
            return State.STOPPED;
        }
        if (last.at().plus(SILENT_AFTER).isBefore(now)) {
            return State.SILENT;
        }
        return last.report().troubles() > 0 ? State.DEGRADED : State.RUNNING;
    }

    private synchronized Snapshot snapshot() {
        Instant now = clock.instant();
        dropOld(now);
        return new Snapshot(byUser.values().stream().flatMap(reports -> reports.values().stream()).toList(),
                now.isBefore(incompleteUntil));
    }

    private void dropOld(Instant now) {
        for (SequencedMap<AgentId, Received> reports : byUser.values()) {
            while (!reports.isEmpty() && reports.firstEntry().getValue().at().plus(KEPT).isBefore(now)) {
                reports.pollFirstEntry();
                size--;
            }
        }
        byUser.values().removeIf(Map::isEmpty);
    }

    private static void encode(Snapshot snapshot, ValueWriter writer) {
        writer.count(snapshot.reports().size());
        for (Received one : snapshot.reports()) {
            one.report().write(writer);
            writer.text(one.user()).text(one.address()).instant(one.at());
        }
        writer.flag(snapshot.incomplete());
    }

    private static Snapshot decode(ValueReader reader) {
        return new Snapshot(MemberSurvey.readList(reader, "reports", () -> new Received(AgentReport.read(reader),
                reader.text("user"), reader.text("address"), reader.instant("at"))), reader.flag("incomplete"));
    }
}
