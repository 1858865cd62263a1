package dev.roster.server.kv.consul;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Keys;
import dev.roster.server.kv.Scans;
import dev.roster.server.kv.Steps;
import dev.roster.server.kv.Tree;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs Consul transactions atomically on the entries of a namespace. Thread-safe. */
public final class EntryTransactions {

    /**
     * Limit (Consul): Operations in a transaction.
     *
     * <p>As in Consul.
     */
    public static final int MAX_STEPS = 128;

    /** An attempt fails only if another writer succeeded; threads that lock with one session compete like this. */
    private static final int MAX_ATTEMPTS = 64;

    private final Store store;
    private final Layout layout;
    private final KeyQuota quota;
    private final Scans scans;

    public EntryTransactions(Store store, NamespaceName namespace, KeyQuota quota, Scans scans) {
        this.store = store;
        this.layout = new Layout(namespace);
        this.quota = quota;
        this.scans = scans;
    }

    /**
     * Runs at most {@link #MAX_STEPS} steps.
     *
     * @param stale whether a read-only transaction may use the local replica
     */
    public TransactionResult commit(Caller caller, List<Step> steps, boolean stale) {
        layout.tree.requireSomewhere(caller, Tree.READ);
        steps.forEach(step -> authorize(caller, step));
        if (steps.stream().noneMatch(step -> step.verb().writes())) {
            return attempt(caller, steps, stale ? store.view() : Outcome.await(store.linearizableView()), true)
                    .orElseThrow();
        }
        return attempt(caller, steps, store.view(), false)
                .or(() -> OptimisticChange.byThePresent(store, MAX_ATTEMPTS,
                        view -> attempt(caller, steps, view, true)))
                .orElseThrow(Steps::busy);
    }

    private void authorize(Caller caller, Step step) {
        if (step.verb() != Step.Verb.GET_TREE) {
            layout.tree.require(caller, step.verb().writes() ? Tree.WRITE : Tree.READ, step.range());
        }
    }

    /** A failure or no-op is final only on a linearizable view. A write may use any view, since the store compares. */
    private Optional<TransactionResult> attempt(Caller caller, List<Step> steps, ReadView view, boolean isPresent) {
        Draft draft = new Draft(layout, view);
        List<KeyRange> ranges = steps.stream().filter(step -> step.verb().isOfTree())
                .flatMap(step -> Stream.of(layout.values.below(step.key()), layout.gone.below(step.key()))).toList();
        TransactionResult verdict = Outcome.await(scans.run(view, ranges, () -> {
            if (steps.size() != 1 || steps.getFirst().verb() != Step.Verb.DELETE_TREE) {
                checkSpan(view, ranges);
            }
            return new StepRun(caller, layout, draft).run(steps);
        }));
        if (!verdict.failures().isEmpty() || draft.changesNothing()) {
            return isPresent ? Optional.of(settled(verdict, view.revision())) : Optional.empty();
        }
        draft.admit(quota);
        Txn txn = draft.toTxn();
        note(steps);
        TxnResult result = Outcome.await(store.commit(txn));
        return result.succeeded() ? Optional.of(settled(verdict, result.revision())) : Optional.empty();
    }

    private static void checkSpan(ReadView view, List<KeyRange> ranges) {
        int passed = 0;
        for (KeyRange range : ranges) {
            passed += view.span(range, KeyLimits.MAX_SPAN + 1);
            KeyLimits.checkMost("transaction", passed, KeyLimits.MAX_SPAN, " keys below its prefixes");
        }
    }

    /** Audits keys but never values, which may be secret. */
    private static void note(List<Step> steps) {
        if (AuditContext.current().isPresent()) {
            steps.stream().filter(step -> step.verb().writes())
                    .forEach(step -> AuditContext.note(Keys.named(step.range()), "", switch (step.verb()) {
                        case DELETE, DELETE_CAS, DELETE_TREE -> "deleted";
                        default -> "written";
                    }));
        }
    }

    /** Fills in the revisions of written entries. This follows the commit, so no failure may look like a rejection. */
    private TransactionResult settled(TransactionResult verdict, Revision revision) {
        try {
            return new TransactionResult(verdict.results().stream()
                    .map(entry -> entry.modified() == Draft.PENDING ? settled(entry, revision) : entry).toList(),
                    verdict.failures());
        } catch (RevisionCompactedException e) {
            throw new OutcomeUnknownException("the transaction was executed at revision " + revision.value()
                    + ", but its results cannot be returned: " + e.getMessage());
        }
    }

    private Entry settled(Entry entry, Revision revision) {
        long created = store.viewAt(revision).find(layout.values.key(entry.key()))
                .map(stored -> stored.created().value())
                .orElse(entry.created() == Draft.PENDING ? revision.value() : entry.created());
        return new Entry(entry.key(), entry.value(), entry.attributes(), created, revision.value());
    }
}
