package dev.roster.server.config.changeset;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.changeset.ChangeSetException.ChangeSetMismatchException;
import dev.roster.server.config.changeset.ChangeSetException.ChangeSetNotFoundException;
import dev.roster.server.history.Decision;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AccessScope.Kind;
import dev.roster.server.security.Accounts;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Compare;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Numbers;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * An update of one change set, computed from its current state.
 *
 * @param next the change set as it is to be
 * @param compares preconditions in addition to the change set being unchanged
 * @param further extra operations of the transaction
 */
record ChangeSetUpdate(ChangeSet next, List<Compare> compares, List<Operation> further) {
    /** Computes the update of a change set. */
    @FunctionalInterface
    interface Decider {
        ChangeSetUpdate decide(ReadView view, ChangeSet set);
    }

    static ChangeSetUpdate of(ChangeSet next, Operation... further) {
        return new ChangeSetUpdate(next, List.of(), List.of(further));
    }

    /** Returns this update with its entry in the history. */
    ChangeSetUpdate decided(ReadView view, Decision.Kind kind, String by, @Nullable String comment) {
        DecisionHistory history = ChangeSetKeys.history(next.key());
        return new ChangeSetUpdate(next, Stream.concat(compares.stream(), Stream.of(history.unchanged(view))).toList(),
                Stream.concat(further.stream(),
                        history.append(view, Decision.of(view, kind, by, next.updatedAt(), comment)).stream())
                        .toList());
    }

    /** Returns this update together with one that was computed from its result. */
    ChangeSetUpdate then(ChangeSetUpdate later) {
        return new ChangeSetUpdate(later.next, Stream.concat(compares.stream(), later.compares.stream()).toList(),
                Stream.concat(further.stream(), later.further.stream()).toList());
    }

    /** Returns the update that schedules a change set. */
    static ChangeSetUpdate scheduled(ChangeSet set, ChangeSet.Schedule schedule, String by, Instant now) {
        return of(set.with(ChangeSet.Status.SCHEDULED, by, now).withSchedule(schedule).withGray(false),
                new PutKey(ChangeSetKeys.due(schedule.at(), set.key()), ChangeSetRecord.writeNumber(set.key().id())));
    }

    /**
     * Commits an update in one transaction.
     *
     * @param expectedNumber the number that the caller has seen
     * @throws ChangeSetNotFoundException if there is no such change set
     * @throws ChangeSetMismatchException if it has another number, also when it gets one meanwhile
     */
    static ChangeSet commit(Store store, ChangeSetKey key, long expectedNumber, Decider decision) {
        return OptimisticChange.byThePresent(store, view -> {
            ChangeSet set = read(view, key);
            if (set.number() != expectedNumber) {
                throw new ChangeSetMismatchException(key, set.number());
            }
            ChangeSetUpdate update = decision.decide(view, base(view, set));
            AuditContext.note("change set " + key, describe(set), describe(update.next));
            // The next attempt sees the cause of a failure: a new number, or changed namespace rules.
            if (Outcome.await(store.commit(update.transaction(view))).succeeded()) {
                return Optional.of(Approvals.withHolds(view, update.next));
            }
            return Optional.empty();
        }).orElseThrow(() -> new ChangeSetMismatchException(key, expectedNumber));
    }

    /**
     * Commits an update for a caller, who must be an editor of every item because the set is published as a whole.
     *
     * @throws dev.roster.server.security.AccessException.ForbiddenException if they are not
     * @throws ChangeSetException if the action is not possible now
     */
    static ChangeSet commit(Store store, Caller caller, ChangeSetAction action, ChangeSetKey key, long expectedNumber,
            Decider decision) {
        caller.requireSomewhere(Role.EDITOR, key.namespace(), Kind.ITEMS);
        return commit(store, key, expectedNumber, (view, set) -> {
            action.require(view, caller, set);
            Accounts.requireStored(view, caller);
            return decision.decide(view, set);
        });
    }

    /** Returns the transaction that stores this update if the change set is still as in a view. */
    Txn transaction(ReadView view) {
        List<Compare> all = new ArrayList<>(compares);
        all.add(unchanged(view, next.key()));
        List<Operation> operations = new ArrayList<>(further);
        operations.add(new PutKey(ChangeSetKeys.set(next.key()), ChangeSetRecord.write(next)));
        return new Txn(all, operations, List.of());
    }

    /** Requires a role on every item of a change set, without naming items that the caller may not see. */
    static void requireAll(Caller caller, Role needed, ChangeSet set) {
        if (!mayAll(caller, needed, set)) {
            caller.require(needed, AccessScope.every(Kind.ITEMS, set.key().namespace()));
        }
    }

    /** Returns whether the caller has a role on every item of a change set. */
    static boolean mayAll(Caller caller, Role needed, ChangeSet set) {
        return set.items().stream()
                .allMatch(item -> caller.may(needed, new ItemKey(set.key().namespace(), item).place()));
    }

    /**
     * Makes the audit entry that of a new change set, since an undo, a copy or an import has published nothing by then. Other
     * actions, such as a retirement, do more and keep their names.
     */
    static void auditCreation(ChangeSet set) {
        if (AuditContext.current().filter(act -> act.action().matches("(config|secret)\\..*")).isPresent()) {
            AuditContext.rename("config.create-change-set");
            AuditContext.addToTarget("changeSet", set.key().id());
            AuditContext.addToTarget("step", set.status() == ChangeSet.Status.IN_REVIEW ? "request_review" : null);
            AuditContext.note("change set", "none", set.about().title());
        }
    }

    private static String describe(ChangeSet set) {
        return "number " + set.number() + ", " + set.status().name().toLowerCase(Locale.ROOT) + ", "
                + set.drafts().size() + (set.drafts().size() == 1 ? " draft" : " drafts");
    }

    /**
     * Reads a change set.
     *
     * @throws ChangeSetNotFoundException if there is none
     */
    static ChangeSet read(ReadView view, ChangeSetKey key) {
        return ChangeSetRecord.read(stored(view, key));
    }

    static Optional<ChangeSet> find(ReadView view, ChangeSetKey key) {
        return view.find(ChangeSetKeys.set(key)).map(ChangeSetRecord::read);
    }

    /** Returns what an update of a stored change set starts from: its number skips those that may have been used. */
    static ChangeSet base(ReadView view, ChangeSet stored) {
        return stored.numberedAtLeast(Numbers.floor(view));
    }

    /** Returns the compare that holds while the change set is unchanged. */
    static Compare unchanged(ReadView view, ChangeSetKey key) {
        return Compare.modifiedAt(ChangeSetKeys.set(key), stored(view, key).modified());
    }

    private static KeyValue stored(ReadView view, ChangeSetKey key) {
        return view.find(ChangeSetKeys.set(key)).orElseThrow(() -> new ChangeSetNotFoundException(key));
    }

    /** Returns the key of a namespace's next change set. */
    static ChangeSetKey nextKey(ReadView view, NamespaceName namespace) {
        return new ChangeSetKey(namespace, Numbers.after(view, lastId(view, namespace)));
    }

    /** Returns the highest id of a namespace, 0 if there is none. */
    private static long lastId(ReadView view, NamespaceName namespace) {
        return view.find(ChangeSetKeys.last(namespace)).map(ChangeSetRecord::readNumber).orElse(0L);
    }
}
