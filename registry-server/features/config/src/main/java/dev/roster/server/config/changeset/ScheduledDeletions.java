package dev.roster.server.config.changeset;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.config.ConfigReleases;
import dev.roster.server.config.ItemKey;
import dev.roster.server.deletion.Deletions;
import dev.roster.server.history.Decision;
import dev.roster.server.history.DecisionHistory;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The confirmed deletions of a scheduled change set. They are entries of its history, where its reviewers see them too. */
record ScheduledDeletions(Store store, ChangeSetKey key) {
    /** Stored: never reword it. */
    private static final String CONFIRMED = " has confirmed the deletion of ";

    /** Rejects the scheduling if a deletion waits, and notes the confirmed ones after it. */
    ChangeSet confirm(Caller caller, ConfigReleases releases, Supplier<ChangeSet> scheduling) {
        caller.requireSomewhere(Role.EDITOR, key.namespace(), AccessScope.Kind.ITEMS);
        ChangeSet before = ChangeSetUpdate.read(Outcome.await(store.linearizableView()), key);
        ChangeSetUpdate.requireAll(caller, Role.EDITOR, before);
        List<Deletion> deletions = before.drafts().stream()
                .filter(draft -> draft.action() == ChangeSet.DraftEntry.Action.DELETE)
                .map(draft -> releases.deletion(new ItemKey(key.namespace(), draft.item()))).toList();
        Deletions.require(deletions);
        ChangeSet scheduled = scheduling.get();
        String names = deletions.stream().map(Deletion::name).filter(AuditContext.confirmed()::contains)
                .collect(Collectors.joining(", "));
        if (!names.isEmpty()) {
            // If this fails, the change set is held at its time.
            var _ = AuditContext.outside(() -> OptimisticChange.byThePresent(store, view -> {
                DecisionHistory history = ChangeSetKeys.history(key);
                Decision note = Decision.of(view, Decision.Kind.COMMENTED, Decision.AUTOMATIC, scheduled.updatedAt(),
                        caller.name() + CONFIRMED + names);
                return Optional.of(Outcome.await(store.commit(
                        new Txn(List.of(history.unchanged(view)), history.append(view, note), List.of()))))
                        .filter(TxnResult::succeeded);
            }));
        }
        return scheduled;
    }

    /** Returns the names of the items whose deletion was confirmed. */
    List<String> confirmed() {
        return ChangeSetKeys.history(key).read(store.view()).stream()
                .filter(one -> one.kind() == Decision.Kind.COMMENTED && one.by().equals(Decision.AUTOMATIC))
                .flatMap(one -> Stream.ofNullable(one.comment())).filter(text -> text.contains(CONFIRMED))
                .flatMap(
                        text -> Stream.of(text.substring(text.lastIndexOf(CONFIRMED) + CONFIRMED.length()).split(", ")))
                .toList();
    }
}
