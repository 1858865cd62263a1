package dev.roster.server.store.raft.engine;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.raft.engine.SimulatedCluster.Member;
import java.util.HashMap;
import java.util.Map;

/**
 * Checks that a member that serves clients holds a state that the cluster once had: all members have the same state after
 * the same log entry. A member serves from the moment it has caught up. And no member reports a difference.
 */
final class StateChecks {

    /** The revision is compared after each entry, and all keys after one in this many. */
    private static final int ENTRIES_PER_SCAN = 16;

    private final Map<Long, State> states = new HashMap<>();

    private record State(long revision, int keys) {}

    /** Returns the check to run after each task of a member. */
    Runnable observe(String name, Member member) {
        return new Runnable() {
            private boolean serves;
            private long checked;

            @Override
            public void run() {
                if (member.raft().divergence().isOn() || member.replicator().disagreement().isPresent()) {
                    throw new AssertionError(name + " raises a false alarm about different data");
                }
                long index = member.raft().getLastApplied();
                if (index == checked || member.raft().snapshots().isToBeInstalled(index)) {
                    return;
                }
                serves = serves || member.replicator().hasCaughtUp();
                if (serves) {
                    checked = index;
                    check(name, index, member.replicator().stateMachine().view());
                }
            }
        };
    }

    private void check(String name, long index, ReadView view) {
        State state = new State(view.revision().value(),
                index % ENTRIES_PER_SCAN == 0 ? view.read(KeyRange.ALL, 10_000).keys().hashCode() : 0);
        State known = states.putIfAbsent(index, state);
        if (known != null && !known.equals(state)) {
            throw new AssertionError(name + " serves " + state + " after entry " + index + ", others " + known);
        }
    }
}
