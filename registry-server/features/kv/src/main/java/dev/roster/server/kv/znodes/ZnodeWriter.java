package dev.roster.server.kv.znodes;

import dev.roster.server.kv.FairWriteLock;
import dev.roster.server.kv.KeyQuota;
import dev.roster.server.kv.Steps;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LargeTxn;
import dev.roster.server.store.Operation;
import dev.roster.server.store.OptimisticChange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import io.micrometer.core.instrument.Counter;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Commits this member's writes in arrival order, batched into transactions. If another member changed what they read,
 * they are re-evaluated. Rejections too are reported only after the compares have held, so none is based on a stale
 * replica.
 *
 * <p>A write that fails in the store {@linkplain Session#detach detaches} its session, so that no later write of that
 * connection is applied.
 */
final class ZnodeWriter {

    /** Maximum number of queued writes. Their bytes are accounted at their connections. */
    private static final int MAX_WAITING = 50_000;

    private static final int MAX_BATCH = Zxid.PLACES / 2;

    private final Store store;
    private final Layout layout;
    private final KeyQuota quota;
    private final FairWriteLock line;
    private final LargeTxn txns;
    private final Executor executor;
    private final Counter conflicts;

    /** Guarded by this, as is {@link #running}. */
    private final Deque<Pending> waiting = new ArrayDeque<>();
    private boolean running;

    /** Dequeued but not yet completed. Confined to the writing task. */
    private final Deque<Pending> batch = new ArrayDeque<>();

    /** Writes to commit one by one, because a full store has rejected their batch. Confined to the writing task. */
    private int alone;

    /** A write with an {@code act} is committed alone, together with its entry of the audit log. */
    private record Pending(@Nullable Session session, Function<Draft, List<Written.Step>> changes,
            AuditContext.@Nullable Act act, @Nullable Caller caller, CompletableFuture<Written> result) {

        void fail(RuntimeException reason) {
            if (session != null) {
                session.detach();
            }
            result.completeExceptionally(reason);
        }

        void refuse(StoreException reason) {
            result.completeExceptionally(
                    session == null ? reason : new ZnodeException(ZnodeException.Reason.QUOTA_EXCEEDED));
        }
    }

    ZnodeWriter(Layout layout, Znodes.Parts parts) {
        this.store = parts.store();
        this.layout = layout;
        this.quota = parts.quota();
        this.line = new FairWriteLock(store, KeyRange.prefix(layout.tree.own("line/")), parts.random().getAsLong());
        this.txns = new LargeTxn(store, parts.random(), layout.tree.own("parts/").utf8());
        this.executor = parts.executor();
        this.conflicts = Counter.builder("roster.zookeeper.conflicts")
                .description("Batches of znode writes retried after a conflict with another member")
                .register(parts.meters());
    }

    /** @param session null for the member's own writes */
    CompletableFuture<Written> submit(@Nullable Session session, Function<Draft, List<Written.Step>> changes) {
        Pending pending = new Pending(session, changes, session == null ? null : AuditContext.ofChange().orElse(null),
                AuditContext.caller().orElse(null), new CompletableFuture<>());
        synchronized (this) {
            if (session != null && waiting.size() >= MAX_WAITING) {
                pending.fail(Steps.busy());
                return pending.result;
            }
            waiting.add(pending);
            if (running) {
                return pending.result;
            }
            running = true;
        }
        executor.execute(this::drain);
        return pending.result;
    }

    /** Drops the queued writes of a closed connection, whose memory is no longer accounted. */
    void abandon(Session session) {
        List<Pending> dropped = new ArrayList<>();
        synchronized (this) {
            waiting.removeIf(pending -> session.equals(pending.session) && dropped.add(pending));
        }
        dropped.forEach(pending -> pending.fail(new CancellationException()));
    }

    private void drain() {
        while (goesOn()) {
            try {
                AuditContext.outside(this::writeBatch).forEach(Runnable::run);
            } catch (RuntimeException e) {
                // Top of the task: on any failure, no caller may be left waiting.
                batch.forEach(pending -> pending.fail(e));
                batch.clear();
            }
        }
    }

    private synchronized boolean goesOn() {
        fill();
        running = !batch.isEmpty();
        return running;
    }

    private synchronized void fill() {
        while (batch.size() < MAX_BATCH && !waiting.isEmpty()) {
            batch.add(waiting.remove());
        }
    }

    /** Commits the first writes of the batch, and returns the actions that complete them. */
    private List<Runnable> writeBatch() {
        for (int attempt = 0; attempt < OptimisticChange.MAX_ATTEMPTS; attempt++) {
            ReadView view = awaitTurn(attempt);
            fill();
            Draft draft = new Draft(layout, view, quota);
            List<Consumer<Revision>> answers = decide(draft);
            TxnResult result;
            try {
                result = AuditContext.onBehalfOf(answers.size() == 1 ? batch.getFirst().caller : null,
                        () -> commit(draft, view));
            } catch (StateFullException | StoreFullException e) {
                if (answers.size() > 1) {
                    alone = answers.size();
                    return List.of();
                }
                Pending refused = batch.remove();
                alone = Math.max(0, alone - 1);
                return List.of(() -> refused.refuse(e));
            }
            if (result.succeeded()) {
                answers.forEach(_ -> batch.remove());
                alone = Math.max(0, alone - 1);
                return answers.stream().<Runnable>map(answer -> () -> answer.accept(result.revision())).toList();
            }
            conflicts.increment();
        }
        throw Steps.busy();
    }

    /** A first conflict mostly means a stale replica, and joining the queue costs a commit. */
    private ReadView awaitTurn(int losses) {
        if (losses < 2) {
            return line.giveWay();
        }
        line.enter();
        return line.awaitTurn();
    }

    private List<Consumer<Revision>> decide(Draft draft) {
        List<Consumer<Revision>> answers = new ArrayList<>();
        for (Pending pending : batch) {
            if (!answers.isEmpty()
                    && (alone > 0 || draft.isFull() || pending.act != null || batch.getFirst().act != null)) {
                break;
            }
            answers.add(decide(pending, draft));
        }
        return answers;
    }

    private Consumer<Revision> decide(Pending pending, Draft draft) {
        try {
            if (pending.session != null) {
                pending.session.requireHeld(draft.read(pending.session.key()));
            }
            Written written = draft.write(pending.changes);
            return revision -> pending.result.complete(written.resolved(revision));
        } catch (ZnodeException e) {
            return _ -> pending.result.completeExceptionally(e);
        }
    }

    /** A write that may be split into parts is audited afterwards, like a rejected one. */
    private TxnResult commit(Draft draft, ReadView view) {
        List<Operation> operations = draft.operations();
        line.leave(view).ifPresent(operations::add);
        Supplier<TxnResult> commit = () -> txns.commit(draft.compares(), operations, (_, _) -> {});
        AuditContext.Act act = batch.getFirst().act;
        return act == null || draft.isEmpty() || draft.isFull() ? commit.get() : AuditContext.during(act, commit);
    }
}
