package dev.roster.server.store.raft.lease;

import dev.roster.server.store.raft.ExpiryState;
import dev.roster.server.store.raft.HoldBackRules;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.OptionalLong;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Suspends lease expiry when too many leases are overdue at once, until enough are renewed, an operator releases it, or
 * the maximum duration has passed.
 *
 * <p>It compares the leases that expired within the window or are overdue now with all leases, including those expired.
 * After a release it does not activate again until that share is back to normal. Thread-safe.
 */
final class SelfPreservation {

    private static final Logger LOG = LoggerFactory.getLogger(SelfPreservation.class);

    private enum Phase {
        WATCHING, HOLDING, LET_GO
    }

    /** Leases expired by one check; checks run ten times a second, which bounds the number of records. */
    private record Ended(long nanos, int count) {}

    /** A release also applies to a hold that is resumed so much later, as when it came just after an election. */
    private static final Duration RELEASE_LASTS = Duration.ofMinutes(1);

    private final HoldBackRules rules;
    private final LongSupplier nanoTime;
    private final ArrayDeque<Ended> recent = new ArrayDeque<>();
    private Phase phase = Phase.WATCHING;
    private long holdingSince;
    private OptionalLong releasedAt = OptionalLong.empty();
    private int recentlyEnded;
    private int leases;
    private int overdue;

    /**
     * Creates an inactive instance.
     *
     * @param nanoTime a monotonic clock
     */
    SelfPreservation(HoldBackRules rules, LongSupplier nanoTime) {
        this.rules = rules;
        this.nanoTime = nanoTime;
    }

    /** Resets the state: a new leader gives every lease a full TTL, so earlier counts are meaningless. */
    synchronized void begin() {
        recent.clear();
        recentlyEnded = 0;
        leases = 0;
        overdue = 0;
        phase = Phase.WATCHING;
    }

    /**
     * Returns whether overdue leases may be expired now.
     *
     * @param nowLeases leases that are not being revoked
     * @param nowOverdue those of them that are past their deadline
     */
    synchronized boolean mayEnd(int nowLeases, int nowOverdue) {
        long now = nanoTime.getAsLong();
        forgetBefore(now - rules.window().toNanos());
        leases = nowLeases;
        overdue = nowOverdue;
        int ended = Math.max(0, recentlyEnded);
        boolean unusual = rules.areUnusual(overdue + ended, leases + ended);
        switch (phase) {
            case WATCHING -> {
                if (unusual && overdue > 0) {
                    hold(now);
                }
            }
            case HOLDING -> {
                if (!unusual) {
                    letGo(Phase.WATCHING, "enough leases are kept alive again");
                } else if (now - holdingSince >= rules.maxHold().toNanos()) {
                    letGo(Phase.LET_GO, "its maximum duration has passed");
                }
            }
            case LET_GO -> {
                if (!unusual) {
                    phase = Phase.WATCHING;
                }
            }
        }
        return phase != Phase.HOLDING;
    }

    /** Records that leases are being expired; a negative count undoes as many. */
    synchronized void ended(int count) {
        recent.add(new Ended(nanoTime.getAsLong(), count));
        recentlyEnded += count;
    }

    /** Releases self-preservation, if active: overdue leases expire from the next check on, as do later ones. */
    synchronized void release() {
        releasedAt = OptionalLong.of(nanoTime.getAsLong());
        if (phase == Phase.HOLDING) {
            letGo(Phase.LET_GO, "an operator released it");
        }
    }

    /**
     * Continues an interrupted hold.
     *
     * @param silent the leases that were held, and have not been renewed since
     * @return whether they count as overdue at once. Too few for a hold keep their time, since they would expire
     */
    synchronized boolean resume(int silent, int allLeases, Duration heldFor) {
        long now = nanoTime.getAsLong();
        if (releasedAt.isPresent() && now - releasedAt.getAsLong() < RELEASE_LASTS.toNanos()) {
            phase = Phase.LET_GO;
            return true;
        }
        if (!rules.areUnusual(silent, allLeases)) {
            return false;
        }
        if (phase != Phase.LET_GO) {
            phase = Phase.HOLDING;
            holdingSince = now - Math.max(0, heldFor.toNanos());
            LOG.info("Self-preservation continues for {} leases, after {}", silent, heldFor);
        }
        return true;
    }

    /** Returns the result of the last check. */
    synchronized ExpiryState state() {
        boolean held = phase == Phase.HOLDING;
        return new ExpiryState(leases, overdue, held,
                held ? Duration.ofNanos(nanoTime.getAsLong() - holdingSince) : Duration.ZERO);
    }

    private void hold(long now) {
        phase = Phase.HOLDING;
        holdingSince = now;
        releasedAt = OptionalLong.empty();
        LOG.warn(
                "Self-preservation suspends expiry: {} of {} leases have not been kept alive within {}, more than the {} % that may expire"
                        + " at once. They stay until most are kept alive again, an operator releases them"
                        + " (POST /api/v1/cluster/leases/release), or {} are over.",
                overdue + recentlyEnded,
                leases + recentlyEnded, rules.window(), rules.threshold() * 100, rules.maxHold());
    }

    private void letGo(Phase next, String why) {
        phase = next;
        LOG.warn("Self-preservation has ended: {}. {} of {} leases are overdue and will expire.", why, overdue,
                leases);
    }

    private void forgetBefore(long nanos) {
        while (!recent.isEmpty() && recent.getFirst().nanos - nanos < 0) {
            recentlyEnded -= recent.removeFirst().count;
        }
    }
}
