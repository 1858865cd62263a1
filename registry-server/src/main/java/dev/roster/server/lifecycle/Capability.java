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
 * Something that a member can lack while others have it. The member is then not ready, unless that would leave no majority
 * that has it. So if all disks fill up together, or a key is lost for good, all members stay ready and reads continue.
 *
 * <p>Other members are asked only while this one lacks it. Thread-safe.
 */
public final class Capability {
    private static final Logger log = LoggerFactory.getLogger(Capability.class);

    private final Peers peers;
    private final ClusterView cluster;
    private final Kind kind;
    private final BooleanSupplier present;
    private volatile boolean leftToOthers;
    private volatile boolean probed;

    /** The subjects are requests between members. A member that is too old to know one counts as lacking it. */
    public enum Kind {
        /** Room on the disk for new data. */
        DISK_SPACE("health/takes-writes", "its disk is nearly full: a quorum accepts writes without it", "its disk"),
        /** The master keys that stored secrets need. */
        MASTER_KEYS("health/decrypts-secrets", "it cannot decrypt secrets: a quorum can", "its master keys");

        private final String subject;
        private final String lack;
        private final String cause;

        Kind(String subject, String lack, String cause) {
            this.subject = subject;
            this.lack = lack;
            this.cause = cause;
        }
    }

    /** @param present whether this member has it */
    public Capability(Peers peers, ClusterView cluster, Kind kind, BooleanSupplier present) {
        this.peers = peers;
        this.cluster = cluster;
        this.kind = kind;
        this.present = present;
    }

    /** Starts responding to the other members. */
    public void open() {
        peers.answer(kind.subject, _ -> new byte[]{(byte) (isPresent() && cluster.state().isReady() ? 1 : 0)});
    }

    boolean isPresent() {
        return present.getAsBoolean();
    }

    /**
     * Returns whether this member lacks it and a majority has it. The first call asks the others, because one successful
     * probe lets a rolling update continue with the next member.
     */
    boolean isLeftToOthers() {
        if (!probed) {
            look();
            probed = true;
        }
        return leftToOthers && !isPresent();
    }

    /** Asks the other members if this one lacks it. */
    public synchronized void look() {
        boolean left = !isPresent() && othersSuffice();
        if (left && !leftToOthers) {
            log.info("This member is not ready while {}", kind.lack);
        } else if (!left && leftToOthers) {
            log.info("This member no longer reports not ready because of {}", kind.cause);
        }
        leftToOthers = left;
    }

    private boolean othersSuffice() {
        List<String> voters = cluster.state().members().stream().filter(ClusterMember::voter).map(ClusterMember::id)
                .toList();
        List<CompletableFuture<Boolean>> answers = voters.stream().filter(voter -> !voter.equals(peers.self()))
                .map(voter -> peers.ask(voter, kind.subject, new byte[0])
                        .thenApply(answer -> answer.length > 0 && answer[0] == 1))
                .toList();
        return answers.stream().filter(Capability::isYes).count() > voters.size() / 2;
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
