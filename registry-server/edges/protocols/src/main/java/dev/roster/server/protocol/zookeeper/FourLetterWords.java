package dev.roster.server.protocol.zookeeper;

import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.kv.Tree;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Peer;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Caller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.regex.Pattern;

/** The four-letter words. They carry no credentials, so counts are left out unless address or certificate allow reading all znodes. */
record FourLetterWords(ZooKeeperEdge edge, Traffic traffic, Peer peer) {

    private static final Operation WORD = Operation.read("word").open();
    private static final Pattern FORM = Pattern.compile("[a-z]{4}");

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
            case "envi" -> CompletableFuture.completedFuture(ServerStatus.environment(readsAll(caller)));
            case "srvr" -> report(caller, state, ServerStatus::srvr);
            case "stat" -> report(caller, state, ServerStatus::stat);
            case "mntr" -> report(caller, state, ServerStatus::mntr);
            default -> CompletableFuture.completedFuture(
                    word + " is not supported: Roster answers ruok, isro, conf, envi, srvr, stat and mntr\n");
        };
    }

    private CompletableFuture<String> report(Caller caller, ClusterState state, Function<ServerStatus, String> layout) {
        if (!state.isReady()) {
            return CompletableFuture.completedFuture(NOT_SERVING);
        }
        return readsAll(caller)
                ? edge.znodes().census(caller).thenApply(
                        census -> layout
                                .apply(new ServerStatus(state, traffic.totals(), census, edge.znodes().advance())))
                : CompletableFuture.completedFuture(layout.apply(new ServerStatus(state, traffic.totals(), null, 0)));
    }

    private boolean readsAll(Caller caller) {
        return caller.may(Tree.READ, AccessScope.every(AccessScope.Kind.KV, edge.gate().namespace()));
    }
}
