package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Why a fetch has not published everything. If the status has the same commit, the files of unaffected applications are
 * published.
 *
 * @param cause which kind of reason it is
 * @param commit what was fetched, null if nothing was
 * @param reason a human-readable explanation
 * @param faults the first 100 files or items that it is about
 */
public record GitFailure(Cause cause, @Nullable GitCommit commit, String reason, List<GitRemark> faults) {

    public GitFailure {
        faults = List.copyOf(faults);
    }

    /** Kinds of reasons. */
    public enum Cause {
        /** The branch could not be fetched. */
        UNREACHABLE,
        /** The commit is broken, or waits for a secret store. */
        REFUSED,
        /** The commit waits for an admin: it is the first and would replace or delete items, or it follows a restore. */
        UNCONFIRMED
    }
}
