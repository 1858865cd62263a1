package dev.roster.server.lifecycle;

import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.Peers;
import dev.roster.server.store.StoreException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports not ready when the disk is full, unless that would leave no writable majority. If all disks fill up together,
 * all members stay ready, so that reads continue.
 *
 * <p>Other members are asked only while this disk is full. Thread-safe, but calls of {@link #look} must not overlap.
 */
public final class WriteReadiness {
    private static final Logger log = LoggerFactory.getLogger(WriteReadiness.class);
    private static final String SUBJECT = "health/takes-writes";

    private final Peers peers;
    private final ClusterView cluster;
    private final BooleanSupplier hasRoom;
    private volatile boolean leftToOthers;

    /** @param hasRoom whether there is room on the disk of this member */
    public WriteReadiness(Peers peers, ClusterView cluster, BooleanSupplier hasRoom) {
        this.peers = peers;
        this.cluster = cluster;
        this.hasRoom = hasRoom;
    }

    /** Starts responding to the other members. */
    public void open() {
        peers.answer(SUBJECT, _ -> new byte[]{(byte) (hasRoom() && cluster.state().isReady() ? 1 : 0)});
    }

    /** Returns whether the disk has room for new data. */
    public boolean hasRoom() {
        return hasRoom.getAsBoolean();
    }

    /** Returns whether the disk is full and a majority accepts writes without this member. */
    boolean isLeftToOthers() {
        return leftToOthers && !hasRoom();
    }

    /** Asks the other members if the disk is full. */
    public void look() {
        boolean left = !hasRoom() && othersSuffice();
        if (left != leftToOthers) {
            log.info(left
                    ? "This member is not ready while its disk is nearly full: a quorum accepts writes without it"
                    : "This member no longer reports not ready because of its disk");
            leftToOthers = left;
        }
    }

    private boolean othersSuffice() {
        List<String> voters = cluster.state().members().stream().filter(ClusterMember::voter).map(ClusterMember::id)
                .toList();
        List<CompletableFuture<Boolean>> answers = voters.stream().filter(voter -> !voter.equals(peers.self()))
                .map(voter -> peers.ask(voter, SUBJECT, new byte[0])
                        .thenApply(answer -> answer.length > 0 && answer[0] == 1))
                .toList();
        return answers.stream().filter(WriteReadiness::isYes).count() > voters.size() / 2;
    }

    private static boolean isYes(CompletableFuture<Boolean> answer) {
        try {
            return answer.join();
        } catch (CompletionException | StoreException e) {
            // Unreachable, or too old to know the request.
            return false;
        }
    }
}
