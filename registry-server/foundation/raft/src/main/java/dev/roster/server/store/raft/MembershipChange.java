package dev.roster.server.store.raft;

import java.util.regex.Pattern;

/** A membership change; only one runs at a time (Raft dissertation §4.1). */
public sealed interface MembershipChange {

    /** Returns the member that it is about. */
    String member();

    /** Adds a non-voting member that replicates from the leader. It may be started before or after. */
    record AddLearner(String member) implements MembershipChange {
        public AddLearner {
            checkName(member);
        }
    }

    /** Adds a read replica, at its own request. Succeeds if it is listed already. */
    record AddReplica(String member) implements MembershipChange {
        public AddReplica {
            checkName(member);
        }
    }

    /** Removes a read replica, but never a voter or learner that has taken over its name. */
    record RemoveReplica(String member) implements MembershipChange {
        public RemoveReplica {
            checkName(member);
        }
    }

    /** Gives a vote to a learner that has caught up. */
    record Promote(String member) implements MembershipChange {
        public Promote {
            checkName(member);
        }
    }

    /** Removes a member. A leader transfers leadership first. */
    record Remove(String member) implements MembershipChange {
        public Remove {
            checkName(member);
        }
    }

    /** Makes a voter the leader. */
    record TransferLeadership(String member) implements MembershipChange {
        public TransferLeadership {
            checkName(member);
        }
    }

    private static void checkName(String member) {
        if (!Names.FORM.matcher(member).matches()) {
            throw new IllegalArgumentException(
                    "'" + member + "' is not the name of a member, expected 1 to 63 lower-case "
                            + "letters, digits and hyphens, beginning and ending with a letter or a digit");
        }
    }

    /** What names look like. */
    final class Names {
        private static final Pattern FORM = Pattern.compile("[a-z0-9]([a-z0-9-]{0,61}[a-z0-9])?");

        private Names() {}
    }
}
