package dev.roster.server.cluster;

import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.store.Blocked;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

/** Asks the other voters whether they accept writes, and so whether a quorum works without this member. Thread-safe. */
public final class OtherVoters {

    private static final String SUBJECT = "health/takes-writes";

    private final Peers peers;
    private final ClusterView cluster;

    public enum Verdict {
        /** A majority of all voters accepts writes. */
        QUORUM,
        /** So many do not that the rest is no majority. */
        NO_QUORUM,
        /** Too many are unreachable. */
        UNKNOWN
    }

    public OtherVoters(Peers peers, ClusterView cluster) {
        this.peers = peers;
        this.cluster = cluster;
    }

    /**
     * Starts responding to the other members.
     *
     * @param blockedFor for how long this member's Raft thread has run no task
     */
    public void open(BooleanSupplier hasRoom, Supplier<Duration> blockedFor) {
        peers.answer(SUBJECT, _ -> new byte[]{(byte) (hasRoom.getAsBoolean()
                && !Blocked.NO_PART_OF_A_QUORUM.isReachedBy(blockedFor.get()) && cluster.state().isReady() ? 1 : 0)});
    }

    /** Completes within the timeout of {@link Peers}, and never fails. */
    public CompletableFuture<Verdict> ask() {
        List<String> voters = cluster.state().members().stream().filter(ClusterMember::voter).map(ClusterMember::id)
                .toList();
        List<CompletableFuture<Verdict>> answers = voters.stream().filter(voter -> !voter.equals(peers.self()))
                .map(voter -> peers.ask(voter, SUBJECT, new byte[0])
                        .thenApply(answer -> answer.length > 0 && answer[0] == 1 ? Verdict.QUORUM : Verdict.NO_QUORUM)
                        .exceptionally(_ -> Verdict.UNKNOWN))
                .toList();
        return CompletableFuture.allOf(answers.toArray(CompletableFuture<?>[]::new)).thenApply(_ -> {
            if (answers.stream().filter(answer -> answer.join() == Verdict.QUORUM).count() > voters.size() / 2) {
                return Verdict.QUORUM;
            }
            return answers.stream().filter(answer -> answer.join() != Verdict.NO_QUORUM).count() > voters.size() / 2
                    ? Verdict.UNKNOWN
                    : Verdict.NO_QUORUM;
        });
    }
}
