package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.TooManyWatchesException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Semaphore;

/** Opens watches of trees, as many as a member may have. */
public final class KeyWatches {

    private final Store store;
    private final Reauthorization reauthorization;
    private final InstantSource clock;
    private final int most;
    private final Semaphore places;

    /** @param most watches that may be open at a time */
    public KeyWatches(Store store, Reauthorization reauthorization, InstantSource clock, int most,
            MeterRegistry meters) {
        this.store = store;
        this.reauthorization = reauthorization;
        this.clock = clock;
        this.most = most;
        this.places = new Semaphore(most);
        Gauge.builder("roster.keys.watches", places, free -> most - free.availablePermits())
                .description("Watches of keys by clients of etcd, and candidates that wait").register(meters);
    }

    /**
     * Opens a watch, which its owner then polls for the first time.
     *
     * @param start the first revision that is wanted, which may be in the future; 0 for the next one
     * @param ready called when there may be something to poll, once at most after each poll. All watches wait for it, so it does no more
     *     than hand the polling to a thread
     * @throws TooManyWatchesException if this member has as many as it may
     */
    public KeyWatch open(Caller caller, Tree tree, KeyRange range, long start, Runnable ready) {
        if (start < 0) {
            throw new InvalidArgumentException("revision", start, "0 or more");
        }
        tree.require(caller, Tree.READ, range);
        return open(caller, tree, List.of(range), store.view(), start, ready);
    }

    /** Opens a watch as if it had been opened at the revision of a view. */
    KeyWatch open(Caller caller, Tree tree, List<KeyRange> ranges, ReadView view, long start, Runnable ready) {
        List<KeyRange> followed = new ArrayList<>(reauthorization.ranges(caller));
        ranges.forEach(range -> followed.add(tree.stored(range)));
        long next = view.revision().value() + 1;
        KeyWatch.Start from = new KeyWatch.Start(view.revision(), start == 0 ? next : start,
                CompactionMark.of(view, tree).revision());
        if (!places.tryAcquire()) {
            throw new TooManyWatchesException(most);
        }
        ChangeCursor cursor = store.cursor(followed, new Revision(Math.min(from.first(), next) - 1), ready);
        return new KeyWatch(tree, cursor, from, new Permission(caller, tree, ranges), places::release);
    }

    /** The right of a caller to go on watching. It is looked at again when something that it rests on changes, or runs out. */
    final class Permission {

        private static final Duration LONGEST_UNCHECKED = Duration.ofMinutes(1);

        private final Caller caller;
        private final Tree tree;
        private final List<KeyRange> ranges;
        private long goodUntilMillis = Long.MIN_VALUE;

        private Permission(Caller caller, Tree tree, List<KeyRange> ranges) {
            this.caller = caller;
            this.tree = tree;
            this.ranges = ranges;
        }

        void doubt() {
            goodUntilMillis = Long.MIN_VALUE;
        }

        void check() {
            long now = clock.millis();
            if (now >= goodUntilMillis) {
                Caller present = reauthorization.present(caller);
                ranges.forEach(range -> tree.require(present, Tree.READ, range));
                goodUntilMillis = now + reauthorization.bound(caller, LONGEST_UNCHECKED).toMillis();
            }
        }
    }
}
