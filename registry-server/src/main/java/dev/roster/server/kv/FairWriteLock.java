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
 * Lets the members write in turns when they get in each other's way. The leader learns first of each commit, so under load it would
 * win every race. A member that loses one therefore enters a line, and all let the first in
 * line go ahead. This is for fairness alone: compares keep the tree correct whoever writes.
 */
public final class FairWriteLock {

    /** For how long the line may stand still before the first is taken for dead. One that is not enters again. */
    private static final Duration PATIENCE = Duration.ofMillis(500);

    private final Store store;
    private final KeyRange line;
    private final Key own;

    /** @param line a prefix, below which each member that waits has a key */
    public FairWriteLock(Store store, KeyRange line, long writer) {
        this.store = store;
        this.line = line;
        this.own = line.from().concat(Key.of(Long.toHexString(writer)));
    }

    /** Waits until nobody is ahead of this member, and returns the view that shows it. */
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

    /** Waits for those who are in the line now, without entering it, so that the line ends with the conflicts. Returns the view then. */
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

    /** Puts this member in the line; one that is in it keeps its place. */
    public void enter() {
        // The deletion finds nothing. It makes a full store take the transaction, so that room can still be made.
        Outcome.await(store.commit(Txn.of(new DeleteKeys(line.from()), new PutKey(own, Value.EMPTY))));
    }

    /** Returns how this member leaves the line, if it is in it. */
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
