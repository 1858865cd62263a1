package dev.roster.server.kv.znodes;

import dev.roster.server.store.Revision;

/**
 * A zxid is the store revision, with the position in its transaction in the low bits. The revision is unknown while a
 * transaction is built, so its own zxids are written as negative positions and resolved on read.
 */
final class Zxid {

    /** Positions per revision. The last is reserved to stand for the whole revision. */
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
