package dev.roster.server.protocol.zookeeper;

import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.kv.Tree;
import dev.roster.server.kv.znodes.Znodes.Census;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Peer;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The four-letter words. They carry no credentials, so counts are left out unless address or certificate allow reading all znodes. */
record FourLetterWords(ZooKeeperEdge edge, Peer peer) {

    private static final Operation WORD = Operation.read("word").open();
    private static final Pattern FORM = Pattern.compile("[a-z]{4}");

    /** Tools select their commands by this version. */
    private static final String VERSION = "3.9.0-roster";

    /** Probes look for exactly this. */
    private static final String NOT_SERVING = "This ZooKeeper instance is not currently serving requests\n";

    /** Empty if the text is not a four-letter word. */
    Optional<CompletableFuture<String>> answer(String word) {
        return FORM.matcher(word).matches()
                ? Optional.of(edge.gate().call(WORD, peer, null, caller -> answer(word, caller))
                        .exceptionally(failure -> edge.gate().problem(failure).detail() + "\n"))
                : Optional.empty();
    }

    private CompletableFuture<String> answer(String word, Caller caller) {
        ClusterState state = edge.cluster().state();
        return switch (word) {
            case "ruok" -> CompletableFuture.completedFuture("imok");
            case "isro" -> CompletableFuture.completedFuture(state.isReady() ? "rw" : "null");
            case "conf" -> CompletableFuture.completedFuture(
                    "minSessionTimeout=" + edge.minTimeout().toMillis() + "\nmaxSessionTimeout="
                            + edge.maxTimeout().toMillis() + "\n");
            case "srvr", "stat" -> report(caller, state,
                    "Zookeeper version: " + VERSION + "\nMode: " + mode(state) + "\n", this::forPeople);
            case "mntr" -> report(caller, state, "zk_version\t" + VERSION + "\nzk_server_state\t" + mode(state) + "\n",
                    FourLetterWords::forMonitors);
            default -> CompletableFuture.completedFuture(
                    word + " is not supported: Roster answers ruok, isro, conf, srvr, stat and mntr\n");
        };
    }

    private CompletableFuture<String> report(Caller caller, ClusterState state, String head,
            Function<Census, String> counts) {
        if (!state.isReady()) {
            return CompletableFuture.completedFuture(NOT_SERVING);
        }
        return caller.may(Tree.READ, AccessScope.every(AccessScope.Kind.KV, edge.gate().namespace()))
                ? edge.znodes().census(caller).thenApply(counts).thenApply(head::concat)
                : CompletableFuture.completedFuture(head);
    }

    private static String mode(ClusterState state) {
        if (state.members().size() == 1) {
            return "standalone";
        }
        return state.isLedByMember() ? "leader" : "follower";
    }

    private String forPeople(Census census) {
        return "Connections: %s\nZxid: 0x%x\nNode count: %s\n".formatted(census.sessions(), edge.znodes().advance(),
                census.nodes());
    }

    private static String forMonitors(Census census) {
        return """
                zk_num_alive_connections\t%s
                zk_znode_count\t%s
                zk_watch_count\t%s
                zk_ephemerals_count\t%s
                zk_approximate_data_size\t%s
                """.formatted(census.sessions(), census.nodes(), census.watches(), census.ephemerals(), census.bytes());
    }
}
