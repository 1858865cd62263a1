package dev.roster.server.kv.znodes;

import dev.roster.server.store.Revision;

/**
 * Numbers changes: the revision of the store, and in the low bits the place in its transaction. That revision is not known while the
 * transaction is made, so its own zxids are written as negative places, and resolved when they are read.
 */
final class Zxid {

    /** Places in a revision. The last is no change's: it stands for the whole revision. */
    static final int PLACES = 1024;

    private Zxid() {}

    static long pending(int place) {
        return -1L - place;
    }

    static long resolve(long zxid, Revision written) {
        return zxid < 0 ? written.value() * PLACES + (-1 - zxid) : zxid;
    }

    static long endOf(Revision revision) {
        return resolve(pending(PLACES - 1), revision);
    }
}
