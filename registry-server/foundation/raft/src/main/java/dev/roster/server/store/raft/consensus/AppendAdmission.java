package dev.roster.server.store.raft.consensus;

/**
 * Decides whether a follower may append the entries that a leader sends.
 *
 * <p>Raft §5.3 has a follower compare the term of the preceding entry. An Atomix 3.1.12 leader sends term 0 when that
 * is the last entry it has compacted, and the follower reads 0 as "no preceding entry": it discards its log, or treats
 * its own entries up to there as committed, whatever their terms. A follower that has itself compacted that entry
 * compares the term of the wrong one.
 *
 * <p>If the term cannot be compared, entries are accepted only when all preceding ones are committed and present on
 * this member, so that the logs match. Otherwise the leader learns where this log ends, and resumes there or sends a
 * snapshot.
 */
enum AppendAdmission {
    /** Atomix compares the right entry. */
    AS_IT_IS,
    /** The entry before is committed and no longer in the log: there is nothing to compare. */
    WITHOUT_PREVIOUS_TERM,
    /** The leader must resume at another index. */
    REFUSED;

    /**
     * Classifies an append request.
     *
     * @param previous index of the entry before those that are sent
     * @param previousTerm its term, 0 if the leader does not know
     * @param first first index that this log has room for
     * @param covered index up to which this member has everything, and all of it is committed
     */
    static AppendAdmission of(long previous, long previousTerm, long first, long covered) {
        if (previous >= first && previousTerm != 0) {
            return AS_IT_IS;
        }
        if (previous < first - 1 || previous > covered) {
            return REFUSED;
        }
        return WITHOUT_PREVIOUS_TERM;
    }
}
