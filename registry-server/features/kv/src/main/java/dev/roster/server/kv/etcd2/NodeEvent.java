package dev.roster.server.kv.etcd2;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * One change of the tree.
 *
 * @param action what was done
 * @param node the node afterwards; one that is gone has neither value nor expiry
 * @param previous the node before, null if there was none
 * @param refresh whether only the TTL was renewed, which watchers do not see
 * @param time when it was decided
 */
public record NodeEvent(Action action, Node node, @Nullable Node previous, boolean refresh, Instant time) {

    /** What was done. The names are stored. */
    public enum Action {
        SET, CREATE, UPDATE, COMPARE_AND_SWAP, DELETE, COMPARE_AND_DELETE, EXPIRE;

        /** Returns whether the node is gone afterwards. */
        public boolean removes() {
            return this == DELETE || this == COMPARE_AND_DELETE || this == EXPIRE;
        }
    }

    /** Returns the index of the tree after this change. */
    public long index() {
        return node.modified();
    }

    boolean removesDirectory() {
        return action.removes() && node.directory();
    }
}
