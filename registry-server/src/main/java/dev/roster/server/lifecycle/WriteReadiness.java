package dev.roster.server.lifecycle;

import dev.roster.server.cluster.OtherVoters;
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

    private final OtherVoters voters;
    private final BooleanSupplier hasRoom;
    private volatile boolean leftToOthers;

    /** @param hasRoom whether there is room on the disk of this member */
    public WriteReadiness(OtherVoters voters, BooleanSupplier hasRoom) {
        this.voters = voters;
        this.hasRoom = hasRoom;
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
        boolean left = !hasRoom() && voters.ask().join() == OtherVoters.Verdict.QUORUM;
        if (left != leftToOthers) {
            log.info(left
                    ? "This member is not ready while its disk is nearly full: a quorum accepts writes without it"
                    : "This member no longer reports not ready because of its disk");
            leftToOthers = left;
        }
    }
}
