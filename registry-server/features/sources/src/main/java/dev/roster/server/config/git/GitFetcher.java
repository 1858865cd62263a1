package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ChangePlan;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GitMark;
import dev.roster.server.config.GitOverrides;
import dev.roster.server.config.LargeChanges;
import dev.roster.server.config.WriteRules;
import dev.roster.server.config.git.Fetch.Cause;
import dev.roster.server.config.git.Fetch.FailedException;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.git.Repositories.Branch;
import dev.roster.server.config.secret.SecretException;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.AuditStamp;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fetches a namespace's branch and publishes its head. Thread-safe; runs on any member and blocks on the repository and
 * the store.
 *
 * <p>A result is stored only if the source, the applied commit and the last fetch are unchanged since <em>before the
 * fetch began</em>. So a slow fetch never overwrites a later one, even if the branch is force-pushed back.
 */
public final class GitFetcher {
    /** An attempt fails only if another one succeeded or the source was changed. */
    private static final int MAX_ATTEMPTS = 4;
    private static final Caller REPOSITORY = new Caller("(git)", Role.EDITOR, Caller.Means.NONE, "(git)", null);
    private static final Logger log = LoggerFactory.getLogger(GitFetcher.class);

    private final Store store;
    private final GitAccess access;
    private final ConfigReleases releases;
    private final LargeChanges large;
    private final AuditLog audit;
    private final InstantSource clock;
    private final GitMetrics metrics;

    /**
     * Creates the fetcher.
     *
     * @param random generates ids for the parts of a large transaction
     */
    public GitFetcher(Store store, GitAccess access, ConfigReleases releases, AuditLog audit, AuditStamp stamp,
            LongSupplier random,
            InstantSource clock, GitMetrics metrics) {
        this.store = store;
        this.access = access;
        this.releases = releases;
        this.large = new LargeChanges(new LargeTxn(store, random, GitKeys.PARTS), stamp);
        this.audit = audit;
        this.clock = clock;
        this.metrics = metrics;
    }

    /**
     * Fetches now. An unreachable repository or invalid commit does not throw; {@link GitSources#get} reports it.
     *
     * @param confirmed id of a commit that may replace and delete existing items, also those in use; null for none
     * @throws GitUnavailableException if this member is too busy
     */
    public void fetch(Caller caller, NamespaceName namespace, @Nullable String confirmed) {
        if (confirmed == null) {
            caller.requireEditorOfAnItem(namespace);
        } else {
            caller.require(Role.ADMIN, AccessScope.of(namespace));
            if (!confirmed.matches("[0-9a-f]{40}")) {
                throw new InvalidArgumentException("confirm", confirmed, "the id of a commit, all 40 digits");
            }
            AuditContext.note("commit " + confirmed, "unconfirmed", "confirmed");
        }
        fetch(namespace, confirmed);
    }

    void fetch(NamespaceName namespace, @Nullable String confirmed) {
        String outcome = access.inTurn(namespace, () -> AuditContext.outside(
                () -> OptimisticChange.byThePresent(store, MAX_ATTEMPTS,
                        view -> new Attempt(view, namespace, confirmed).make())))
                .orElseThrow(
                        () -> new GitUnavailableException(namespace, "Other members fetch or push at the same time"));
        metrics.countFetch(outcome);
    }

    /**
     * Returns why a whole commit waits for an admin, null if it does not.
     *
     * @param first whether no commit of this location is published
     * @param restored whether it is newer than a restored backup
     */
    static @Nullable Failure unconfirmed(Commit head, Difference difference, boolean first, boolean restored) {
        if (first) {
            return difference.losses().isEmpty()
                    ? null
                    : new Failure(Cause.UNCONFIRMED, head,
                            "The commit replaces or deletes " + difference.losses().size()
                                    + " of the items that are there",
                            difference.losses());
        }
        // A broken file is no change yet, but the commit that fixes it would publish it.
        List<FileWarning> broken = difference.failure() == null ? List.of() : difference.failure().faults();
        return !restored || (difference.changes().isEmpty() && broken.isEmpty())
                ? null
                : new Failure(Cause.UNCONFIRMED, head, "A backup was restored, and the branch has later changes."
                        + " Revert those that must not return, then confirm",
                        Stream.of(broken, difference.losses(), difference.additions()).flatMap(List::stream).toList());
    }

    static ChangePlan plan(Commit head, Difference difference, List<Compare> compares, List<Operation> further) {
        // User names cannot contain parentheses, so a commit author cannot impersonate a user.
        return new ChangePlan((head.author() + " (git)").strip(), difference.changes(), compares, _ -> further,
                ChangePlan.Size.PARTS).exempt(WriteRules.Exemption.GIT_COMMIT);
    }

    /** Runs the write of a commit or its preview, and reports a rejection as the commit's failure. */
    static <T> T storing(Commit head, Supplier<T> write) {
        try {
            return write.get();
        } catch (ConfigException | SecretException | InvalidArgumentException | InvalidCommandException e) {
            throw FailedException.refused(head, "The commit cannot be stored: " + e.getMessage(), List.of());
        }
    }

    private final class Attempt {
        private final ReadView view;
        private final NamespaceName namespace;
        private final GitSource source;
        private final List<Compare> unchanged;
        private final @Nullable Failure lastFailure;
        private final @Nullable String confirmed;

        Attempt(ReadView view, NamespaceName namespace, @Nullable String confirmed) {
            this.confirmed = confirmed;
            this.view = view;
            this.namespace = namespace;
            this.source = GitSource.get(view, namespace);
            this.unchanged = GitKeys.unchanged(view, GitMark.of(namespace), GitKeys.applied(namespace),
                    GitKeys.fetch(namespace), GitOverrides.key(namespace));
            this.lastFailure = Fetch.find(view, namespace).map(Fetch::failure).orElse(null);
        }

        /** Returns the outcome as its metric tag, empty if a concurrent change won. */
        Optional<String> make() {
            try (Branch branch = access.fetch(namespace, source)) {
                // The earlier view may have been compacted during the fetch.
                ReadView now = requireUnchanged(store.view());
                Optional<AppliedCommit> applied = AppliedCommit.find(now, namespace)
                        .filter(one -> one.location().equals(source.location()));
                boolean restored = GitMark.isUnconfirmed(now, namespace);
                Commit head = branch.head();
                Optional<AppliedCommit> same = applied.filter(one -> one.commit().id().equals(head.id()));
                if (same.isPresent() && same.get().complete()) {
                    return restored ? restate(same.get().store(namespace), null) : end(null, "unchanged");
                }
                Difference difference = read(branch, Portion.ALL);
                if (same.isPresent() && difference.changes().isEmpty() && difference.tracking().isEmpty()) {
                    AppliedCommit next = applied(same.get().commit(), same.get().at(), difference);
                    return restate(next.equals(same.get()) && !restored ? List.of() : next.store(namespace),
                            difference.failure());
                }
                Failure unconfirmed = head.id().equals(confirmed)
                        ? null
                        : unconfirmed(head, difference, applied.isEmpty(), restored && same.isEmpty());
                if (unconfirmed != null) {
                    return fail(unconfirmed);
                }
                requireWritable(head);
                warn(publishWhatFits(branch, difference));
                return Optional.of("published");
            } catch (FailedException e) {
                return fail(e.failure());
            } catch (OvertakenException e) {
                return Optional.empty();
            }
        }

        private void requireWritable(Commit head) {
            try {
                store.requireWritable(GitKeys.applied(namespace));
            } catch (UpgradeInProgressException e) {
                var _ = fail(new Failure(Cause.REFUSED, head, Fetch.WAITS_FOR_UPGRADE, List.of()));
                throw e;
            }
        }

        /** Ends a fetch that has found the applied commit again, and nothing more to publish. */
        private Optional<String> restate(List<Operation> writes, @Nullable Failure failure) {
            List<Operation> operations = new ArrayList<>(writes);
            operations.add(ended(failure));
            if (!propose(unchanged, operations).succeeded()) {
                return Optional.empty();
            }
            warn(failure);
            return Optional.of(failure == null ? "unchanged" : failure.cause().name().toLowerCase(Locale.ROOT));
        }

        private AppliedCommit applied(Commit head, Instant at, Difference difference) {
            return new AppliedCommit(source.location(), head, at, difference.notes(), difference.failure() == null,
                    difference.unavailable());
        }

        private ReadView requireUnchanged(ReadView now) {
            if (!now.holds(unchanged)) {
                throw new OvertakenException();
            }
            return now;
        }

        private Difference read(Branch branch, Portion portion) {
            return new CommitReader(requireUnchanged(store.view()), namespace, source.settings(), branch,
                    access.vault())
                    .read(portion, branch.head().id().equals(confirmed)
                            ? HeldDeletions.CONFIRMED
                            : new HeldDeletions(releases::deletion, clock.instant()));
        }

        /** Returns why a part of the commit is not published, null if all is. */
        private @Nullable Failure publishWhatFits(Branch branch, Difference whole) {
            Commit head = branch.head();
            try {
                publish(head, whole, Portion.ALL);
                return whole.failure();
            } catch (StateFullException | StoreFullException e) {
                // Without the cause's text, which may name data that readers of this namespace cannot see.
                String reason = "The commit cannot be stored as a whole, because the "
                        + (e instanceof StateFullException ? "store is" : "disk is nearly")
                        + " full. Revert what it adds, or ask an admin to free space";
                return publishPortion(branch, whole, reason);
            }
        }

        private @Nullable Failure publishPortion(Branch branch, Difference whole, String reason) {
            ReadView now = requireUnchanged(store.view());
            List<FileWarning> held = List.of();
            for (Portion portion : Portion.of(new ConfigView(now), whole.changes(),
                    change -> AuditContext.onBehalfOf(REPOSITORY,
                            () -> releases.hasRoom(now, ChangePlan.of(REPOSITORY.name(), List.of(change))
                                    .exempt(WriteRules.Exemption.GIT_COMMIT))))) {
                try {
                    Difference part = read(branch, portion).withReason(reason);
                    if (!part.changes().isEmpty()) {
                        publish(branch.head(), part, portion);
                        return part.failure();
                    }
                    held = part.failure() == null || !held.isEmpty() ? held : part.failure().faults();
                } catch (FailedException | StateFullException | StoreFullException e) {
                    log.debug("Namespace {} cannot publish a part of its commit either", namespace, e);
                }
            }
            throw FailedException.refused(branch.head(), reason, held);
        }

        private void publish(Commit head, Difference difference, Portion portion) {
            // The reserve for incidents is shared out by caller, and one repository must not use up that of another.
            Caller caller = portion.reverts()
                    ? new Caller("(git " + namespace + ")", Role.EDITOR, Caller.Means.NONE, REPOSITORY.address(), null)
                    : REPOSITORY;
            AuditContext.Act act = new AuditContext.Act(caller, "config.publish-commit",
                    Map.of("namespace", namespace.value(), "commit", head.id()), null)
                    .prioritize(portion.reverts() ? WritePriority.INCIDENT : WritePriority.ORDINARY);
            if (!storing(head, () -> AuditContext.during(act, () -> commit(head, difference)))) {
                throw new OvertakenException();
            }
            audit.record(act, AuditLog.DONE);
        }

        private boolean commit(Commit head, Difference difference) {
            List<Operation> further = new ArrayList<>(difference.tracking());
            further.addAll(applied(head, clock.instant(), difference).store(namespace));
            further.add(ended(difference.failure()));
            if (difference.changes().isEmpty()) {
                return propose(unchanged, further).succeeded();
            }
            ChangePlan plan = plan(head, difference, unchanged, further);
            releases.commit(now -> {
                requireUnchanged(now);
                return plan;
            }, this::propose);
            return true;
        }

        private TxnResult propose(List<Compare> compares, List<Operation> operations) {
            return large.commit(compares, operations, (_, _) -> {});
        }

        private Optional<String> fail(Failure failure) {
            Optional<String> outcome = end(failure, failure.cause().name().toLowerCase(Locale.ROOT));
            outcome.ifPresent(_ -> warn(failure));
            return outcome;
        }

        private void warn(@Nullable Failure failure) {
            if (failure != null && !failure.equals(lastFailure)) {
                log.warn("Namespace {} is not in sync with {}: {}", namespace, source.location().url(),
                        failure.reason());
            }
        }

        private Optional<String> end(@Nullable Failure failure, String outcome) {
            return Outcome.await(store.commit(Txn.when(unchanged, ended(failure)))).succeeded()
                    ? Optional.of(outcome)
                    : Optional.empty();
        }

        private Operation ended(@Nullable Failure failure) {
            return new PutKey(GitKeys.fetch(namespace),
                    new Fetch(clock.instant(), view.revision().value(), failure).toValue());
        }
    }

    /** Aborts an attempt that lost to a concurrent change; never leaves this class. */
    private static final class OvertakenException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OvertakenException() {
            super("overtaken", null, false, false);
        }
    }
}
