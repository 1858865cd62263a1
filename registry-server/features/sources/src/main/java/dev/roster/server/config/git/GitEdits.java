package dev.roster.server.config.git;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.Release;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.Upstream;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.Repositories.Branch;
import dev.roster.server.config.secret.SecretText;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.Txn;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Rejects changes in a Git-backed namespace, or pushes them as one commit on top of the branch. The push comes
 * first: if the member crashes before storing, the next fetch publishes the commit. Thread-safe; runs on any member.
 */
public final class GitEdits implements Upstream {
    private final Store store;
    private final GitAccess access;
    private final GitMetrics metrics;

    public GitEdits(Store store, GitAccess access, GitMetrics metrics) {
        this.store = store;
        this.access = access;
        this.metrics = metrics;
    }

    @Override
    public TxnResult push(ReadView view, List<Release> versions, List<Compare> compares,
            Function<Pushed, TxnResult> storing) {
        NamespaceName namespace = versions.getFirst().item().namespace();
        GitSource source = GitSource.get(view, namespace);
        requirePushable(namespace, source, versions);
        store.requireWritable(GitKeys.applied(namespace));
        List<Compare> decidedBy = new ArrayList<>(compares);
        decidedBy.addAll(GitKeys.unchanged(view, GitMark.of(namespace)));
        return access.inTurn(namespace, () -> {
            try (Branch branch = access.fetch(namespace, source)) {
                ReadView now = Outcome.await(store.linearizableView());
                if (!now.holds(decidedBy)) {
                    return new TxnResult(false, List.of(), now.revision());
                }
                TxnResult result = publish(namespace, pushCommit(now, source, branch, versions), storing);
                metrics.countPush("done");
                return result;
            } catch (FailedException e) {
                metrics.countPush("failed");
                throw rejection(namespace, e.failure());
            } catch (OutcomeUnknownException e) {
                metrics.countPush("unknown");
                requestFetch(namespace);
                throw e;
            }
        });
    }

    @Override
    public void check(ReadView view, List<Release> versions, boolean now) {
        NamespaceName namespace = versions.getFirst().item().namespace();
        GitSource source = GitSource.get(view, namespace);
        requirePushable(namespace, source, versions);
        if (!now) {
            return;
        }
        var _ = access.inTurn(namespace, () -> {
            try (Branch branch = access.fetch(namespace, source)) {
                return editedFiles(Outcome.await(store.linearizableView()), source, branch, versions);
            } catch (FailedException e) {
                throw rejection(namespace, e.failure());
            }
        });
    }

    private static ConfigException rejection(NamespaceName namespace, Failure failure) {
        return failure.cause() == Cause.REFUSED
                ? new FollowsGitException(namespace, "make the change there. " + failure.reason())
                : new GitUnavailableException(namespace, failure.reason());
    }

    private static void requirePushable(NamespaceName namespace, GitSource source, List<Release> versions) {
        if (source.settings().edits() == GitSource.Edits.REFUSE) {
            throw new FollowsGitException(namespace,
                    "change the files in the branch " + source.location().branch() + " of " + source.location().url());
        }
        for (Release version : versions) {
            if (version.entry().action() == Action.STAGED) {
                throw new FollowsGitException(namespace,
                        "there are no gray releases of single items. Set a default plan to release each commit in steps");
            }
            if (SecretText.hasToken(version.content())) {
                throw new FollowsGitException(namespace, "the new version of item " + version.item().name()
                        + " has a secret, and Roster writes none into a repository. Refer to a secret store, or"
                        + " keep secrets in a namespace that"
                        + " follows none. To bring back an earlier version with its secrets, revert the commit in the"
                        + " repository. If that never had the version, ask an admin to stop syncing, and undo again");
            }
        }
    }

    /** Rejects changes that cannot be committed on top of the branch. */
    private EditedFiles editedFiles(ReadView view, GitSource source, Branch branch, List<Release> versions) {
        NamespaceName namespace = versions.getFirst().item().namespace();
        AppliedCommit applied = AppliedCommit.find(view, namespace).orElse(null);
        if (applied == null || !applied.location().equals(source.location())
                || !(isHead(applied.commit(), branch) || isEditableThoughRejected(view, namespace, branch))) {
            requestFetch(namespace);
            throw new FollowsGitException(namespace,
                    "its commit " + branch.head().id() + " is not published. " + advice(view, namespace, branch));
        }
        EditedFiles files = new EditedFiles(view, namespace, branch, versions);
        files.requireSameWhenFetched(source.location());
        return files;
    }

    private static boolean isHead(@Nullable Commit commit, Branch branch) {
        return commit != null && commit.id().equals(branch.head().id());
    }

    /**
     * Waiting does not help with a rejected head, and the files that it has not changed must stay open to a rollback. But an
     * edit stores the applied commit again, which would end the wait for confirmation after a restore.
     */
    private static boolean isEditableThoughRejected(ReadView view, NamespaceName namespace, Branch branch) {
        return hasFailed(view, namespace, branch, Cause.REFUSED) && !GitMark.isUnconfirmed(view, namespace);
    }

    private static String advice(ReadView view, NamespaceName namespace, Branch branch) {
        if (hasFailed(view, namespace, branch, Cause.UNCONFIRMED)) {
            return "An admin must confirm it first";
        }
        return hasFailed(view, namespace, branch, Cause.REFUSED) && GitMark.isUnconfirmed(view, namespace)
                ? "A backup was restored: push a fix for the rejected commit, and ask an admin to confirm it"
                : "Try again in a moment, or see the namespace's Git status";
    }

    private static boolean hasFailed(ReadView view, NamespaceName namespace, Branch branch, Cause cause) {
        return Fetch.find(view, namespace).map(Fetch::failure)
                .filter(failure -> failure.cause() == cause && isHead(failure.commit(), branch)).isPresent();
    }

    private Pushed pushCommit(ReadView view, GitSource source, Branch branch, List<Release> versions) {
        NamespaceName namespace = versions.getFirst().item().namespace();
        EditedFiles files = editedFiles(view, source, branch, versions);
        AppliedCommit applied = AppliedCommit.find(view, namespace).orElseThrow();
        List<Compare> unchanged = GitKeys.unchanged(view, GitKeys.applied(namespace), GitOverrides.key(namespace));
        ReleaseEntry first = versions.getFirst().entry();
        boolean inSync = isHead(applied.commit(), branch);
        Commit commit = GitAccess.idle(() -> branch.push(files.written(), files.deleted(), first.publishedBy(),
                message(versions), first.publishedAt()));
        List<Operation> operations = new ArrayList<>(files.tracking());
        operations.addAll(new AppliedCommit(source.location(), inSync ? commit : applied.commit(),
                inSync ? first.publishedAt() : applied.at(),
                applied.notes().stream().filter(note -> !files.isWritten(note.file())).toList(), false,
                applied.unavailable()).store(namespace));
        GitOverrides overrides = GitOverrides.read(view, namespace);
        if (!overrides.flags().isEmpty()) {
            for (Release version : versions) {
                overrides = overrides.without(version.item().name(), _ -> true);
            }
            operations.add(overrides.store());
        }
        // A new fetch clears the failure of an earlier one, and updates the items of links to these files.
        operations.add(Fetch.request(namespace));
        return new Pushed(commit::comment, unchanged, operations);
    }

    private static String message(List<Release> versions) {
        String comments = versions.stream()
                .map(version -> Objects.requireNonNullElse(version.entry().comment(), "").strip())
                .filter(comment -> !comment.isEmpty()).distinct().collect(Collectors.joining("\n\n"));
        String items = versions.size() == 1 ? versions.getFirst().item().name().value() : versions.size() + " items";
        return comments.isEmpty() ? "Change " + items : comments;
    }

    /** The commit is already pushed, so a failure must be reported as an unknown outcome. */
    private static TxnResult publish(NamespaceName namespace, Pushed pushed, Function<Pushed, TxnResult> storing) {
        OutcomeUnknownException unknown = new OutcomeUnknownException("The repository has the change, and namespace "
                + namespace + " gets it from there");
        try {
            TxnResult result = storing.apply(pushed);
            if (result.succeeded()) {
                return result;
            }
        } catch (StoreException e) {
            unknown.initCause(e);
        }
        throw unknown;
    }

    /** Does not wait: if the request is lost, the next poll does the same. */
    private void requestFetch(NamespaceName namespace) {
        var _ = AuditContext.outside(
                () -> store.commit(Txn.when(List.of(Compare.exists(GitMark.of(namespace))), Fetch.request(namespace))));
    }
}
