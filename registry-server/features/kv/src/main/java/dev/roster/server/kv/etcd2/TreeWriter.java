package dev.roster.server.kv.etcd2;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.FairWriteLock;
import dev.roster.server.kv.KeyException;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import org.jspecify.annotations.Nullable;

/**
 * Writes this member's changes to the tree in arrival order.
 *
 * <p>Each change takes the next index, so any two conflict. One task therefore applies all waiting changes to a
 * {@link Draft} and commits it if the head is unchanged; otherwise it re-evaluates them {@linkplain FairWriteLock in
 * its turn}. Rejections too are reported only after the compare has held, so none is based on a stale replica.
 */
final class TreeWriter {

    /** Queue limits, in changes and characters; changes stay queued after their clients disconnect. */
    static final int MAX_WAITING = 10_000;

    private static final int MAX_WAITING_CHARS = 16 << 20;

    /** Maximum batch size: rejected changes take no room in a draft, but each may quote a value. */
    private static final int MAX_BATCH = 128;

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final Store store;
    private final NodeKeys keys;
    private final KeyQuota quota;
    private final FairWriteLock line;
    private final InstantSource clock;
    private final Executor executor;
    private final Counter conflicts;

    /** Guarded by this, as are the fields below. A change stays queued until it completes. */
    private final Deque<Pending> waiting = new ArrayDeque<>();

    private long waitingChars;
    private boolean running;

    /** Changes to commit one by one, because a full store has rejected their batch. Confined to the writing task. */
    private int alone;

    /** A change with an {@code act} is committed alone, together with its entry of the audit log. */
    private record Pending(NodeChange change, NodeAccess access, AuditContext.@Nullable Act act,
            @Nullable Caller caller, CompletableFuture<NodeEvent> result) {

        int chars() {
            return change.path().text().length() + switch (change) {
                case NodeChange.SetNode set -> set.content().value().length();
                case NodeChange.CreateNode create -> create.content().value().length();
                case NodeChange.AppendNode append -> append.content().value().length();
                case NodeChange.UpdateNode update ->
                    update.content().value().length() + update.condition().value().length();
                case NodeChange.DeleteNode delete -> delete.condition().value().length();
                case NodeChange.ExpireNode _ -> 0;
            };
        }
    }

    TreeWriter(Store store, NodeKeys keys, KeyQuota quota, long id, InstantSource clock, Executor executor,
            MeterRegistry meters) {
        this.store = store;
        this.keys = keys;
        this.quota = quota;
        this.line = new FairWriteLock(store, keys.line(), id);
        this.clock = clock;
        this.executor = executor;
        this.conflicts = Counter.builder("roster.kv.nodes.conflicts")
                .description("Batches of etcd v2 writes retried after a conflict with another member")
                .register(meters);
    }

    CompletableFuture<NodeEvent> submit(NodeChange change, NodeAccess access) {
        Pending pending = new Pending(change, access, AuditContext.ofChange().orElse(null),
                AuditContext.caller().orElse(null), new CompletableFuture<>());
        synchronized (this) {
            if (waiting.size() >= MAX_WAITING || waitingChars >= MAX_WAITING_CHARS) {
                return CompletableFuture.failedFuture(new StoreOverloadedException(RETRY));
            }
            waiting.add(pending);
            waitingChars += pending.chars();
            if (running) {
                return pending.result();
            }
            running = true;
        }
        executor.execute(this::drain);
        return pending.result();
    }

    private void drain() {
        while (goesOn()) {
            try {
                if (!AuditContext.outside(this::writeBatch)) {
                    fail(MAX_WAITING, new StoreOverloadedException(RETRY));
                }
            } catch (OutcomeUnknownException e) {
                // The queued changes were never proposed. Fail them at once, not one timeout after another.
                fail(MAX_WAITING, new StoreUnavailableException(RETRY));
            } catch (RuntimeException e) {
                // Top of the task: on any failure, no caller may be left waiting.
                fail(MAX_WAITING, e);
            }
        }
    }

    /** Returns false if every attempt lost to another member. */
    private boolean writeBatch() {
        for (int i = 0; i < OptimisticChange.MAX_ATTEMPTS; i++) {
            if (attempt()) {
                return true;
            }
            conflicts.increment();
            // Not in the other branch of the batch, where it would get the audit entry of a change that was not made.
            line.enter();
        }
        return false;
    }

    /** Evaluates and commits one batch; returns false if another member wrote first. */
    private boolean attempt() {
        ReadView view = line.awaitTurn();
        Draft draft = new Draft(keys, view, quota);
        List<Pending> batch = nextBatch();
        List<Runnable> answers = new ArrayList<>();
        for (Pending pending : batch) {
            if (!draft.hasRoomFor(pending.change())) {
                break;
            }
            answers.add(decide(pending, draft));
        }
        List<Operation> operations = new ArrayList<>(draft.operations());
        line.leave(view).ifPresent(operations::add);
        try {
            if (!commit(new Txn(List.of(draft.unchanged()), operations, List.of()),
                    draft.isEmpty() ? null : batch.getFirst().act(),
                    answers.size() == 1 ? batch.getFirst().caller() : null)) {
                return false;
            }
            take(answers.size());
            answers.forEach(Runnable::run);
        } catch (StateFullException | StoreFullException e) {
            if (answers.size() == 1) {
                fail(1, e);
            } else {
                alone = answers.size();
            }
        } catch (OutcomeUnknownException e) {
            fail(answers.size(), e);
            throw e;
        }
        return true;
    }

    private void fail(int most, RuntimeException reason) {
        take(most).forEach(pending -> pending.result().completeExceptionally(reason));
    }

    private boolean commit(Txn txn, AuditContext.@Nullable Act act, @Nullable Caller caller) {
        return Outcome
                .await(act == null
                        ? AuditContext.onBehalfOf(caller, () -> store.commit(txn))
                        : AuditContext.during(act, () -> store.commit(txn)))
                .succeeded();
    }

    private Runnable decide(Pending pending, Draft draft) {
        try {
            NodeEvent event = new ChangeRun(draft, pending.change(), pending.access(), clock.instant()).run();
            return () -> pending.result().complete(event);
        } catch (NodeException | KeyException | AccessException | InvalidArgumentException e) {
            return () -> pending.result().completeExceptionally(e);
        }
    }

    private synchronized boolean goesOn() {
        running = !waiting.isEmpty();
        return running;
    }

    private synchronized List<Pending> nextBatch() {
        return alone > 0 || waiting.getFirst().act() != null
                ? List.of(waiting.getFirst())
                : waiting.stream().limit(MAX_BATCH).takeWhile(pending -> pending.act() == null).toList();
    }

    private synchronized List<Pending> take(int most) {
        List<Pending> taken = new ArrayList<>();
        while (taken.size() < most && !waiting.isEmpty()) {
            waitingChars -= waiting.getFirst().chars();
            taken.add(waiting.removeFirst());
        }
        alone = Math.max(0, alone - taken.size());
        return taken;
    }
}
