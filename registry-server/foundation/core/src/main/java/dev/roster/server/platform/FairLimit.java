package dev.roster.server.platform;

import java.util.HashMap;
import java.util.Map;

/**
 * A shared limit that one holder cannot use up for the others. Anyone may fill it, because a whole fleet may use one token.
 * Holders with low usage may exceed it by a small reserve. Thread-safe.
 *
 * @param <H> the holder, such as the name of a caller
 */
public final class FairLimit<H> {
    private static final int RESERVE_PART = 16;

    private final long limit;
    private final long reserve;
    private final Map<H, Long> held = new HashMap<>();
    private long total;

    /** Creates one whose reserve is a sixteenth of the limit. */
    public FairLimit(long limit) {
        this(limit, limit / RESERVE_PART);
    }

    /** @param reserve open to a holder while it holds less than half of this */
    public FairLimit(long limit, long reserve) {
        this.limit = limit;
        this.reserve = reserve;
    }

    /** Returns how much more a holder may take, for callers that do their own counting. */
    public static long room(long limit, long total, long own) {
        return room(limit, limit / RESERVE_PART, total, own);
    }

    private static long room(long limit, long reserve, long total, long own) {
        return Math.max(0, Math.max(limit - total, Math.min(limit + reserve - total, reserve / 2 - own)));
    }

    /** Returns how much more a holder may take. */
    public synchronized long room(H holder) {
        return room(limit, reserve, total, held.getOrDefault(holder, 0L));
    }

    /** Takes an amount if there is room for it. */
    public synchronized boolean tryTake(H holder, long amount) {
        boolean fits = amount <= room(holder);
        if (fits) {
            take(holder, amount);
        }
        return fits;
    }

    /** Takes an amount without a check. */
    public synchronized void take(H holder, long amount) {
        total += amount;
        held.compute(holder, (_, own) -> {
            long sum = (own == null ? 0 : own) + amount;
            return sum == 0 ? null : sum;
        });
    }

    public void give(H holder, long amount) {
        take(holder, -amount);
    }

    public synchronized long total() {
        return total;
    }
}
