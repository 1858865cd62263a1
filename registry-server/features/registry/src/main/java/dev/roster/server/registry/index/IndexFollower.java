package dev.roster.server.registry.index;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.TrafficSplits;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the index in sync with the local replica, in rounds that run one at a time. A round reads the history up to the
 * current revision, publishes the state and wakes waiters. Requests that arrive during a round share the next one. If
 * the history is gone, as after a restore, the index is rebuilt. Thread-safe.
 */
final class IndexFollower {

    /** A history so short is read from its beginning, which gives a new cluster a whole window of changes at once. */
    private static final long MAX_REPLAYED_REVISIONS = 1024;

    private static final Logger log = LoggerFactory.getLogger(IndexFollower.class);

    private final Store store;
    private final KeyRange range;
    private final TrafficSplits splits;
    private final List<KeyRange> splitRanges;
    private final BooleanSupplier caughtUp;
    private final Executor executor;
    private final LongSupplier nanoTime;
    private final Waiters waiters;
    private final AtomicInteger requests = new AtomicInteger();
    private final AtomicLong builds = new AtomicLong();
    private final AtomicReference<CompletableFuture<IndexState>> nextRound = new AtomicReference<>(
            new CompletableFuture<>());
    private volatile @Nullable IndexState published;
    private volatile boolean retired;

    /** Confined to the running round. */
    private @Nullable Reading reading;

    private record Reading(IndexWriter writer, ChangeCursor cursor) {}

    IndexFollower(Store store, NamespaceName namespace, TrafficSplits splits, BooleanSupplier caughtUp,
            Executor executor, LongSupplier nanoTime,
            Waiters waiters) {
        this.store = store;
        this.range = RegistryChanges.range(namespace);
        this.splits = splits;
        this.splitRanges = splits.ranges(namespace);
        this.caughtUp = caughtUp;
        this.executor = executor;
        this.nanoTime = nanoTime;
        this.waiters = waiters;
    }

    static StoreUnavailableException unavailable() {
        return new StoreUnavailableException(Duration.ofSeconds(1));
    }

    /** Returns the latest state, null until there is one. */
    @Nullable
    IndexState published() {
        return published;
    }

    /** Returns whether none of the keys that the index is built from has changed since a revision. */
    boolean isUnchanged(ReadView view, Revision since) {
        return view.isUnchanged(range, since) && splitRanges.stream().allMatch(keys -> view.isUnchanged(keys, since));
    }

    long builds() {
        return builds.get();
    }

    /** Returns the state of a round that begins after this call. The future is shared, and completed by the round's thread. */
    CompletableFuture<IndexState> catchUp() {
        CompletableFuture<IndexState> round = Objects.requireNonNull(nextRound.get());
        wake();
        return round;
    }

    /** Ensures that another round starts. */
    void wake() {
        if (requests.getAndIncrement() == 0) {
            submit();
        }
    }

    /** From now on, watches the store only while there are waiters, so that the index can be garbage collected. */
    void retire() {
        retired = true;
        wake();
    }

    /** To be called after a waiter was added. */
    void follow() {
        if (retired) {
            wake();
        }
    }

    private void submit() {
        try {
            executor.execute(this::run);
        } catch (RejectedExecutionException e) {
            // The member is stopping.
            requests.set(0);
            takeRound().completeExceptionally(unavailable());
        }
    }

    private CompletableFuture<IndexState> takeRound() {
        return nextRound.getAndSet(new CompletableFuture<>());
    }

    private void run() {
        int served = requests.get();
        CompletableFuture<IndexState> round = takeRound();
        try {
            round.complete(advance());
        } catch (StoreUnavailableException | RevisionCompactedException | RejectedExecutionException e) {
            round.completeExceptionally(unavailable());
        } catch (RuntimeException e) {
            // Top of the thread: on any failure, complete the readers' future and rebuild in the next round.
            log.error("The index of the registry has failed and is built again", e);
            forget();
            round.completeExceptionally(e);
        } finally {
            if (retired && waiters.count() == 0) {
                forget();
            }
            if (requests.addAndGet(-served) > 0) {
                submit();
            }
        }
    }

    private IndexState advance() {
        if (published == null && !caughtUp.getAsBoolean()) {
            throw unavailable();
        }
        try {
            if (reading != null) {
                return readOn(reading);
            }
            ReadView view = store.view();
            return build(view.revision().value() <= MAX_REPLAYED_REVISIONS ? store.viewAt(Revision.ZERO) : view);
        } catch (RevisionCompactedException e) {
            return build(store.view());
        }
    }

    private IndexState build(ReadView view) {
        IndexWriter writer = new IndexWriter(view.revision().value(), view.read(range, Integer.MAX_VALUE).keys(),
                published,
                nanoTime.getAsLong());
        splitRanges.forEach(keys -> view.read(keys, Integer.MAX_VALUE).keys()
                .forEach(stored -> readSplit(writer, view.revision(), stored.key())));
        reading = new Reading(writer, store.cursor(Stream.concat(Stream.of(range), splitRanges.stream()).toList(),
                view.revision(), this::wake));
        builds.incrementAndGet();
        IndexState state = readOn(reading);
        waiters.wake(waiters.topics(), state);
        return state;
    }

    private IndexState readOn(Reading from) {
        Revision present = store.view().revision();
        boolean more;
        do {
            more = readSome(from, present);
        } while (present.isAfter(from.cursor.position()));
        if (more) {
            wake();
        }
        IndexState state = from.writer.state(from.cursor.position().value(), nanoTime.getAsLong());
        IndexState before = published;
        published = state;
        waiters.wake(from.writer.takeChangedNames(), state);
        if (before != null && state.changedAt() > before.changedAt()) {
            waiters.wake(state.catalogChangedAt() > before.catalogChangedAt()
                    ? List.of(Waiters.ANY, Waiters.CATALOG)
                    : List.of(Waiters.ANY), state);
        }
        return state;
    }

    private boolean readSome(Reading from, Revision upTo) {
        long now = nanoTime.getAsLong();
        try {
            return from.cursor.read(upTo.value(), (revision, events) -> {
                for (KeyEvent event : events) {
                    if (range.contains(event.key())) {
                        from.writer.apply(revision.value(), event, now);
                    } else {
                        readSplit(from.writer, revision, event.key());
                    }
                }
                return true;
            });
        } catch (RevisionCompactedException e) {
            // A cursor reports compaction only once; another read would skip the gap.
            forget();
            throw e;
        }
    }

    /** Reads the latest split. If that is newer than the revision, its own event follows. */
    private void readSplit(IndexWriter writer, Revision revision, Key key) {
        splits.serviceOf(key).ifPresent(service -> writer.split(revision.value(), service,
                splits.find(store.view(), service).orElse(null), nanoTime.getAsLong()));
    }

    private void forget() {
        if (reading != null) {
            reading.cursor.close();
            reading = null;
        }
    }
}
