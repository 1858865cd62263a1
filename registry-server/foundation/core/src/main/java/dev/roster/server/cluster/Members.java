package dev.roster.server.cluster;

/**
 * Changes cluster membership online, one member at a time. Any member forwards a change to the leader, and it is
 * committed when the method returns. Thread-safe; every method blocks.
 *
 * <p>All methods throw {@link MemberChangeRefusedException} if the change was not made, and
 * {@link dev.roster.server.store.StoreException.StoreUnavailableException} if there is no leader or no timely response;
 * the member list then shows the outcome.
 */
public interface Members {

    /**
     * Adds a member as a learner, which replicates the leader's state and has no vote.
     *
     * @param member a name that no member has
     */
    void add(String member);

    /** Promotes a learner that has caught up to a voter. */
    void promote(String member);

    /**
     * Removes a member once it has finished its requests in flight; its process then exits. If it is this member, it
     * leaves after this method returns, so that the caller gets a response.
     */
    void remove(String member);

    /** Makes a member that has diverged exit. At its next start it saves its data as a backup, and resyncs. */
    void rebuild(String member);

    /** Transfers leadership to a voter. */
    void lead(String member);

    /** A membership change was rejected; the membership is unchanged. */
    final class MemberChangeRefusedException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final Reason reason;

        public enum Reason {
            /** The member name is invalid. */
            INVALID_NAME,
            /** There is no such member. */
            UNKNOWN_MEMBER,
            /** The change conflicts with the current membership. */
            CONFLICT
        }

        /** Takes a message that gives the reason and what to do. */
        public MemberChangeRefusedException(Reason reason, String message) {
            super(message);
            this.reason = reason;
        }

        public Reason reason() {
            return reason;
        }

        /** Never null. */
        @Override
        public String getMessage() {
            return String.valueOf(super.getMessage());
        }
    }
}
