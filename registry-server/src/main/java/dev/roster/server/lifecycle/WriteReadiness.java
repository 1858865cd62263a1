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
 * Whether this member takes new data, and if not, whether requests had better go to others. They had if a majority takes new data
 * without it: then there is somebody to write to, and enough are left to read from. When the disks of all fill up together, as those of
 * equals do, all stay, so that reads go on.
 *
 * <p>Others are only asked while this member has no room. {@link #look} may be called by one thread, all else by any.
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

    /** Begins to answer the others. */
    public void open() {
        peers.answer(SUBJECT, _ -> new byte[]{(byte) (hasRoom() && cluster.state().isReady() ? 1 : 0)});
    }

    /** Tells whether there is room for new data. */
    public boolean hasRoom() {
        return hasRoom.getAsBoolean();
    }

    /** Tells whether requests had better go to others. */
    boolean isLeftToOthers() {
        return leftToOthers && !hasRoom();
    }

    /** Asks the others, if need be. */
    public void look() {
        boolean left = !hasRoom() && othersSuffice();
        if (left != leftToOthers) {
            log.info(left
                    ? "This member is not ready while its disk is nearly full: a majority takes new data without it"
                    : "This member no longer leaves requests to others");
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
            // Away, or of a version that does not know the question: nobody to count on.
            return false;
        }
    }
}
