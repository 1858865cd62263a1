package dev.roster.server.kv;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import dev.roster.server.store.Watch.WatchFilter;
import dev.roster.server.store.Watch.WatchListener;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/**
 * Makes members take turns when their writes conflict. The leader learns of each commit first, so under load it would
 * win every race. A member that loses a race therefore joins a queue, and all members let its head go first. This only
 * provides fairness; compares keep the tree correct.
 */
public final class FairWriteLock {

    /** How long the queue may stall before its head is presumed dead. A live one joins again. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Store store;
    private final KeyRange line;
    private final Key own;

    /** Creates the lock; {@code line} is the key prefix of the queue, with one key per waiting member. */
    public FairWriteLock(Store store, KeyRange line, long writer) {
        this.store = store;
        this.line = line;
        this.own = line.from().concat(Key.of(Long.toHexString(writer)));
    }

    /** Waits until no member is ahead of this one, and returns the view that shows it. */
    public ReadView awaitTurn() {
        while (true) {
            ReadView view = store.view();
            Key first = view.read(line, Integer.MAX_VALUE).keys().stream().min(Comparator.comparing(KeyValue::created))
                    .map(KeyValue::key).orElse(own);
            if (first.equals(own)) {
                return view;
            }
            if (view.find(own).isEmpty()) {
                enter();
            } else if (!leavesInTime(first, view.revision())) {
                Outcome.await(store.commit(Txn.of(new DeleteKeys(first))));
            }
        }
    }

    /**
     * Waits for the members now in the queue without joining it, so that it drains once conflicts end. Returns the view
     * afterwards.
     */
    public ReadView giveWay() {
        ReadView view = store.view();
        if (view.find(own).isPresent()) {
            return awaitTurn();
        }
        for (KeyValue other : view.read(line, Integer.MAX_VALUE).keys()) {
            if (!leavesInTime(other.key(), view.revision())) {
                Outcome.await(store.commit(Txn.of(new DeleteKeys(other.key()))));
            }
        }
        return store.view();
    }

    /** Joins the queue; a member already in it keeps its place. */
    public void enter() {
        // The no-op delete makes a full store accept the transaction, so that space can still be freed.
        Outcome.await(store.commit(Txn.of(new DeleteKeys(line.from()), new PutKey(own, Value.EMPTY))));
    }

    /** Returns the operation that leaves the queue, if this member is in it. */
    public Optional<Operation> leave(ReadView view) {
        return view.find(own).map(_ -> new DeleteKeys(own).withoutPrevious());
    }

    private boolean leavesInTime(Key first, Revision after) {
        CompletableFuture<Boolean> left = new CompletableFuture<>();
        WatchListener listener = new WatchListener() {
            @Override
            public void onEvents(Revision revision, List<KeyEvent> events) {
                left.complete(true);
            }

            @Override
            public void onCompacted(Revision oldest) {
                left.complete(true);
            }
        };
        try (var _ = store.watch(List.of(KeyRange.of(first)), after, WatchFilter.DELETIONS, listener)) {
            return Outcome.await(left.completeOnTimeout(false, PATIENCE.toMillis(), TimeUnit.MILLISECONDS));
        }
    }
}
