package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.etcd2.NodeTree;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.etcd.Ids;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.security.AccessScope;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** {@code /v2/stats}. Figures of etcd's own transport, which Roster does not have, are 0: monitoring agents fail without them. */
final class StatsHandler {

    private static final Operation STATS = Operation.read("v2.stats");

    private final NodeTree tree;
    private final StoreCounts counts;
    private final ClusterView cluster;
    private final Calls calls;
    private final InstantSource clock;
    private final Instant started;

    /** Guarded by this, as is the time at which it was first seen. */
    private long term;

    private Instant termBegan;

    StatsHandler(NodeTree tree, StoreCounts counts, ClusterView cluster, Calls calls, InstantSource clock) {
        this.tree = tree;
        this.counts = counts;
        this.cluster = cluster;
        this.calls = calls;
        this.clock = clock;
        this.started = clock.instant();
        this.termBegan = started;
    }

    /** Returns when this member first saw the current term. */
    synchronized Instant noteTerm() {
        long present = cluster.state().term();
        if (present != term) {
            term = present;
            termBegan = clock.instant();
        }
        return termBegan;
    }

    void store(HttpExchange exchange) {
        answer(exchange, _ -> counts.toJson().put("expireCount", tree.expired()).put("watchers", tree.watches()));
    }

    void self(HttpExchange exchange) {
        answer(exchange, state -> {
            Instant since = noteTerm();
            ObjectNode self = Json.object().put("name", state.member()).put("id", id(state.member()))
                    .put("state", state.isLedByMember() ? "StateLeader" : "StateFollower")
                    .put("startTime", started.toString());
            self.putObject("leaderInfo").put("leader", id(state.leader()))
                    .put("uptime", Duration.between(since, clock.instant()).toSeconds() + "s")
                    .put("startTime", since.toString());
            return self.put("recvAppendRequestCnt", 0).put("sendAppendRequestCnt", 0);
        });
    }

    void leader(HttpExchange exchange) {
        answer(exchange, state -> {
            if (!state.isLedByMember()) {
                throw new HttpError(403, "not current leader");
            }
            ObjectNode leader = Json.object().put("leader", id(state.member()));
            ObjectNode followers = leader.putObject("followers");
            state.members().stream().filter(member -> !member.id().equals(state.member())).forEach(member -> {
                ObjectNode follower = followers.putObject(id(member.id()));
                follower.putObject("latency").put("current", 0).put("average", 0).put("standardDeviation", 0)
                        .put("minimum", 0).put("maximum", 0);
                follower.putObject("counts").put("fail", 0).put("success", 0);
            });
            return leader;
        });
    }

    private void answer(HttpExchange exchange, Function<ClusterView.ClusterState, JsonNode> stats) {
        if (Calls.allows(exchange, "GET")) {
            calls.answer(exchange, STATS, caller -> {
                caller.requireSomewhere(Tree.READ, tree.namespace(), AccessScope.Kind.KV);
                return Responses.json(200, stats.apply(cluster.state()));
            });
        }
    }

    private static String id(@Nullable String member) {
        return member == null ? "" : Long.toHexString(Ids.member(member));
    }
}
