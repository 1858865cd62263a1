package dev.roster.server.config;

import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Pushes changes of a {@linkplain GitMark Git-backed} namespace to its repository before they are stored. */
@FunctionalInterface
public interface Upstream {
    /** Has no repository and rejects every change. */
    Upstream NONE = (_, versions, _, _) -> {
        throw new FollowsGitException(versions.getFirst().item().namespace(), "change the files there");
    };

    /**
     * Creates one Git commit from validated changes, pushes it, and then stores them.
     *
     * @param view the view that the changes were computed from
     * @param versions the next version of each item, all of one namespace
     * @param compares preconditions that must still hold
     * @param storing commits the changes to the store together with the record of the push
     * @return the result of {@code storing}, or a failed result if the view was stale and nothing was pushed
     * @throws ConfigException if nothing was pushed
     * @throws dev.roster.server.store.StoreException.OutcomeUnknownException if the commit may be in the repository,
     *     from where it is then published
     */
    TxnResult push(ReadView view, List<Release> versions, List<Compare> compares, Function<Pushed, TxnResult> storing);

    /**
     * Rejects what {@link #push} would reject before it sends the commit.
     *
     * @param now false for a change that is pushed later, to a branch that may have moved; the repository is not contacted
     */
    default void check(ReadView view, List<Release> versions, boolean now) {}

    /**
     * A successfully pushed commit.
     *
     * @param comment adds the commit to the comment of a version, which may be empty
     * @param compares preconditions in addition to the items being unchanged
     * @param operations extra operations of the transaction
     */
    record Pushed(UnaryOperator<String> comment, List<Compare> compares, List<Operation> operations) {}
}
