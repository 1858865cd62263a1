package dev.roster.server.config;

import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.function.Function;
import java.util.function.UnaryOperator;

/** Takes changes of a namespace that {@linkplain GitMark follows Git} to its repository before they are stored. */
@FunctionalInterface
public interface Upstream {
    /** Reaches no repository, and so refuses every change. */
    Upstream NONE = (_, versions, _, _) -> {
        throw new FollowsGitException(versions.getFirst().item().namespace(), "change the files there");
    };

    /**
     * Makes one commit of changes that have passed all checks, pushes it, and has them stored.
     *
     * @param view what they were decided from
     * @param versions the next version of each item, all of one namespace
     * @param compares what must still hold
     * @param storing commits the changes together with what is kept of the push
     * @return what {@code storing} returned; one that has not succeeded if the view was outdated, and then nothing was pushed
     * @throws ConfigException if nothing was pushed
     * @throws dev.roster.server.store.StoreException.OutcomeUnknownException if the commit may be in the repository, from where it is then published
     */
    TxnResult push(ReadView view, List<Release> versions, List<Compare> compares, Function<Pushed, TxnResult> storing);

    /**
     * A commit that the repository has taken.
     *
     * @param comment adds the commit to the comment of a version, which may be empty
     * @param compares what must hold beside the items being as they were
     * @param operations what to do beside the changes
     */
    record Pushed(UnaryOperator<String> comment, List<Compare> compares, List<Operation> operations) {}
}
