package dev.roster.server.lifecycle;

import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.raft.MembershipChange;
import dev.roster.server.store.raft.MembershipRefusedException;
import dev.roster.server.store.raft.MembershipRefusedException.Reason;
import dev.roster.server.store.raft.engine.AtomixReplicator;
import java.time.Duration;

/** Hands over leadership and removes this member through the Raft engine. */
public final class LocalMembership implements GracefulLeave.Seat {

    /** Another membership change or an election may be in progress. */
    private static final int ATTEMPTS = 20;

    private static final Duration PAUSE = Duration.ofMillis(500);

    private final AtomixReplicator engine;

    public LocalMembership(AtomixReplicator engine) {
        this.engine = engine;
    }

    @Override
    public boolean resign() {
        return Outcome.await(engine.resign());
    }

    @Override
    public String giveUp() {
        String refusal = "";
        for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
            try {
                Outcome.await(engine.change(new MembershipChange.Remove(engine.member())));
                return "";
            } catch (MembershipRefusedException e) {
                if (e.reason() == Reason.UNKNOWN_MEMBER) {
                    // An earlier attempt succeeded, but its response was lost.
                    return "";
                }
                refusal = String.valueOf(e.getMessage());
                if (e.reason() != Reason.BUSY && e.reason() != Reason.LEADER_CHANGED) {
                    return refusal;
                }
            } catch (StoreUnavailableException e) {
                refusal = "there is no leader";
            }
            try {
                Thread.sleep(PAUSE);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                return "this member was interrupted";
            }
        }
        return refusal;
    }
}
