package dev.roster.server.protocol.eureka;

import static java.util.concurrent.CompletableFuture.completedFuture;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.platform.FairLimit;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Rights;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Builds each response once, and caches it until the registry changes. Thread-safe; never blocks.
 *
 * <p>Responses are built in two single-threaded lanes, so that full fetches delay nothing else. A lane always uses the
 * newest snapshot. Its response serves all requests that were waiting when it was started, so the work does not grow
 * with the number of clients, however fast the registry changes.
 */
final class ResponseCache {

    /** Limit (Eureka): Queued full fetches, and as many other reads; more get 503. */
    static final int MAX_WAITING_READS = 4096;

    /** Holds the largest registry in both formats, beside thousands of small responses. */
    private static final long MAX_BYTES = 32L * 1024 * 1024;

    /** Approximate memory overhead of a cache entry. */
    private static final int ENTRY_BYTES = 512;

    /** Changes age out of a delta. Reporting them a little longer is harmless. */
    private static final long DELTA_KEPT_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** A full fetch is reused for one second per so many instances, even if it is outdated: the next delta makes up for it. */
    private static final int INSTANCES_PER_SECOND_OF_REUSE = 5000;
    private static final int MAX_SECONDS_OF_REUSE = 30;

    private final RegistryIndex index;
    private final Eureka.Lanes lanes;
    private final LongSupplier nanos;
    private final Listings listings;
    private final FairLimit<String> waitingFullFetches = new FairLimit<>(MAX_WAITING_READS);
    private final FairLimit<String> waitingOthers = new FairLimit<>(MAX_WAITING_READS);

    /** Orders requests relative to the starts of builds. */
    private final AtomicLong turns = new AtomicLong();

    private final Cache<Key, Made> made = Caffeine.newBuilder().executor(Runnable::run).maximumWeight(MAX_BYTES)
            .weigher(ResponseCache::weigh).build();

    /** @param rights null for all who read the whole namespace */
    private record Key(RegistryQuery question, Document.Format format, @Nullable Rights rights) {}

    private record Made(Reply reply, long changedAt, int instances, long turn, long atNanos) {}

    ResponseCache(RegistryIndex index, Eureka.Lanes lanes, LongSupplier nanos) {
        this.index = index;
        this.lanes = lanes;
        this.nanos = nanos;
        this.listings = new Listings(index);
    }

    CompletableFuture<Reply> to(Caller caller, RegistryQuery question, Document.Format format) {
        return index.current(caller).thenCompose(snapshot -> {
            Key key = new Key(question, format, snapshot.showsAll() ? null : caller.rights());
            Made kept = made.getIfPresent(key);
            return kept != null && stillHolds(kept, question, snapshot)
                    ? completedFuture(kept.reply)
                    : queue(caller, key);
        });
    }

    private boolean stillHolds(Made kept, RegistryQuery question, RegistrySnapshot snapshot) {
        long age = nanos.getAsLong() - kept.atNanos;
        if (kept.changedAt == question.changedAt(snapshot)) {
            return !(question instanceof RegistryQuery.Delta) || age < DELTA_KEPT_NANOS;
        }
        int reuseSeconds = Math.min(kept.instances / INSTANCES_PER_SECOND_OF_REUSE, MAX_SECONDS_OF_REUSE);
        return question.listsAll() && age < TimeUnit.SECONDS.toNanos(reuseSeconds);
    }

    private CompletableFuture<Reply> queue(Caller caller, Key key) {
        long asked = turns.incrementAndGet();
        boolean full = key.question.listsAll();
        FairLimit<String> waiting = full ? waitingFullFetches : waitingOthers;
        if (!waiting.tryTake(caller.name(), 1)) {
            throw Reply.refusal(ProblemKind.OVERLOADED, "Too many reads are waiting; try again or ask another member");
        }
        return CompletableFuture.supplyAsync(() -> {
            waiting.give(caller.name(), 1);
            return make(caller, key, asked);
        }, full ? lanes.fullFetches() : lanes.others());
    }

    private Reply make(Caller caller, Key key, long asked) {
        long turn = turns.incrementAndGet();
        RegistrySnapshot snapshot = index.recent(caller);
        Made kept = made.getIfPresent(key);
        if (kept != null && (kept.turn > asked || stillHolds(kept, key.question, snapshot))) {
            return kept.reply;
        }
        Optional<? extends Listing> listing = listings.find(key.question, snapshot);
        Reply reply = listing.<Reply>map(found -> new Content(key.format, found::write))
                .orElse(key.question instanceof RegistryQuery.Delta ? Reply.FETCH_ALL : Reply.NOT_FOUND);
        made.put(key, new Made(reply, key.question.changedAt(snapshot), listing.map(Listing::size).orElse(0), turn,
                nanos.getAsLong()));
        return reply;
    }

    /** Includes the query, whose length the caller controls. Capped, so that no response is too heavy to be cached. */
    private static int weigh(Key key, Made answer) {
        long bytes = answer.reply instanceof Content content ? content.bytes() : 0;
        return (int) Math.min(ENTRY_BYTES + 2L * key.question.toString().length() + bytes, MAX_BYTES / 2);
    }
}
