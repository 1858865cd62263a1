package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.TooManyWatchesException;
import dev.roster.server.platform.FairLimit;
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
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;

/** Opens watches on trees and limits their number. */
public final class KeyWatches {

    private final Store store;
    private final Reauthorization reauthorization;
    private final InstantSource clock;
    private final int most;
    private final FairLimit<String> places;
    private final Map<String, Integer> byCaller = new ConcurrentHashMap<>();
    private final AtomicInteger candidates = new AtomicInteger();

    /** Creates the service, which allows at most {@code most} open watches. */
    public KeyWatches(Store store, Reauthorization reauthorization, InstantSource clock, int most,
            MeterRegistry meters) {
        this.store = store;
        this.reauthorization = reauthorization;
        this.clock = clock;
        this.most = most;
        this.places = new FairLimit<>(most);
        Gauge.builder("roster.keys.watches", places, taken -> taken.total() + candidates.get())
                .description("Watches of keys by clients of etcd, and candidates that wait").register(meters);
    }

    /**
     * Opens a watch; its owner must then poll it once.
     *
     * @param start the first revision that is wanted, which may be in the future; 0 for the next one
     * @param ready called when there may be changes, at most once after each poll. It blocks all watches, so it must
     *     only hand off to another thread
     * @throws TooManyWatchesException if the member's or the caller's limit is reached
     */
    public KeyWatch open(Caller caller, Tree tree, KeyRange range, long start, Runnable ready) {
        if (start < 0) {
            throw new InvalidArgumentException("revision", start, "0 or more");
        }
        if (!tree.allows(caller, Tree.READ, range)) {
            // A client opens all its watches on one stream, which may be older than the grant.
            tree.require(reauthorization.present(caller), Tree.READ, range);
        }
        return open(caller, tree, List.of(range), store.view(), start, ready,
                () -> takePlace(caller.name(), caller.name() + " at " + caller.address()));
    }

    private Runnable takePlace(String user, String caller) {
        if (!places.tryTake(user, 1)) {
            throw new TooManyWatchesException(most);
        }
        Runnable release = () -> {
            byCaller.computeIfPresent(caller, (_, count) -> count == 1 ? null : count - 1);
            places.give(user, 1);
        };
        if (byCaller.merge(caller, 1, Integer::sum) > KeyLimits.MAX_WATCHES_OF_CALLER) {
            release.run();
            throw new TooManyWatchesException(caller, KeyLimits.MAX_WATCHES_OF_CALLER);
        }
        return release;
    }

    /**
     * Opens a watch from a view's revision. It is exempt from the limit, or one client leaking watches would break all
     * locks; the edges bound the waiting calls.
     */
    KeyWatch openForCandidate(Caller caller, Tree tree, List<KeyRange> ranges, ReadView view, Runnable ready) {
        return open(caller, tree, ranges, view, 0, ready, () -> {
            candidates.incrementAndGet();
            return candidates::decrementAndGet;
        });
    }

    /** @param admission counts the watch and returns the action that releases it */
    private KeyWatch open(Caller caller, Tree tree, List<KeyRange> ranges, ReadView view, long start, Runnable ready,
            Supplier<Runnable> admission) {
        List<KeyRange> followed = new ArrayList<>(reauthorization.ranges(caller));
        ranges.forEach(range -> followed.add(tree.stored(range)));
        long next = view.revision().value() + 1;
        KeyWatch.Start from = new KeyWatch.Start(view.revision(), start == 0 ? next : start,
                CompactionMark.of(view, tree).revision());
        Runnable release = admission.get();
        ChangeCursor cursor = store.cursor(followed, new Revision(Math.min(from.first(), next) - 1), ready);
        return new KeyWatch(tree, cursor, from, new Permission(caller, tree, ranges), release);
    }

    /** A caller's permission to keep watching. It is re-checked when something it depends on changes or expires. */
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
