package dev.roster.server.protocol.eureka;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.security.Caller;
import dev.roster.server.security.TokenId;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Decides which clients need a full fetch instead of a delta. Thread-safe.
 *
 * <p>A client does not report what it has, and its hash only counts statuses. If it misses that one instance has
 * replaced another, it calls the dead one forever. So a full fetch is forced when it has not polled for about the delta
 * window, and when its rights have changed. Clients are identified only by name, address and kind, which several may
 * share: so deltas are denied until all of them have polled, and every half hour anyway, to repair what cannot be
 * detected here.
 *
 * <p>A client that is new to this member gets deltas. It comes from another member, which has the same changes; and
 * when a member fails, its clients should not all do a full fetch at once.
 *
 * <p>Some clients never fetch everything again. They get a {@link RegistryQuery.Repair} in place of the denial.
 */
final class Pollers {

    /** Leaves room for the age of a full fetch that was reused. */
    private static final long LONGEST_ABSENCE_NANOS = Listings.DELTA_WINDOW.minusSeconds(45).toNanos();

    /** Longer than the 30 s between a client's polls. */
    private static final long REFUSAL_NANOS = TimeUnit.SECONDS.toNanos(40);

    private static final long REPAIR_NANOS = TimeUnit.MINUTES.toNanos(30);

    /** About 10 MB. An evicted client counts as new. */
    private static final int MAX_POLLERS = 50_000;

    private final LongSupplier nanos;
    private final Cache<Poller, Seen> seen = Caffeine.newBuilder().executor(Runnable::run).maximumSize(MAX_POLLERS)
            .build();

    /** What a client gets that asks for a delta. */
    enum Verdict {
        DELTA, FETCH_ALL, REPAIR
    }

    private record Poller(String name, @Nullable TokenId token, String address, boolean byAddress) {}

    /**
     * @param rightsHash stands for the rights, which may be large
     * @param denials polls in a row without a plain delta, and without a full fetch in between
     */
    private record Seen(int rightsHash, long atNanos, long deltasFromNanos, int denials) {}

    Pollers(LongSupplier nanos) {
        this.nanos = nanos;
    }

    void fetchedAll(Caller caller) {
        long now = nanos.getAsLong();
        seen.asMap().merge(poller(caller, false), new Seen(caller.rights().hashCode(), now, now, 0),
                (before, _) -> new Seen(before.rightsHash, now, before.deltasFromNanos, 0));
    }

    /**
     * Records that a caller asks for a delta. A client that goes by address checks no hash, so it starts with a repair.
     *
     * @param complete whether this member knows all changes of a delta
     */
    Verdict poll(Caller caller, RegistryQuery.Delta delta, boolean complete) {
        long now = nanos.getAsLong();
        int rightsHash = caller.rights().hashCode();
        Seen first = new Seen(rightsHash, now, delta.byAddress() ? now + REFUSAL_NANOS : now, 0);
        Seen after = seen.asMap().compute(poller(caller, delta.byAddress()), (_, known) -> {
            Seen before = known == null ? first : known;
            boolean doubtful = before.rightsHash != rightsHash || now - before.atNanos > LONGEST_ABSENCE_NANOS
                    || now - before.deltasFromNanos > REPAIR_NANOS;
            long from = doubtful ? now + REFUSAL_NANOS : before.deltasFromNanos;
            boolean ignoredDenial = before.denials == 1;
            return new Seen(rightsHash, now, from,
                    complete && now - from >= 0 && !ignoredDenial ? 0 : before.denials + 1);
        });
        if (after.denials == 0) {
            return Verdict.DELTA;
        }
        return after.denials == 1 && !delta.byAddress() ? Verdict.FETCH_ALL : Verdict.REPAIR;
    }

    private static Poller poller(Caller caller, boolean byAddress) {
        return new Poller(caller.name(), caller.token(), caller.address(), byAddress);
    }
}
