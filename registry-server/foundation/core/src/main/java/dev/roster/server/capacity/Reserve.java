package dev.roster.server.capacity;

import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Admits writes to a store that is nearly full; see the package's description. Thread-safe. */
public final class Reserve {
    private static final Logger log = LoggerFactory.getLogger(Reserve.class);

    /** Each of an owner's {@linkplain Owner#shares shares} is the limit divided by this. */
    private static final int SHARES = 1024;

    /** Where even modest callers stop: twice the part of a namespace. */
    private static final int MAX_SHARES = 8;

    /** The small steps of a caller in one tier may take the limit divided by this, on all members together. */
    private static final int CALLER_PART = 256;

    /** The audit log may grow by the limit divided by this. */
    private static final int AUDIT_SHARES = 128;

    private static final KeyRange RESTORE_PARTS = KeyRange.prefix("cluster/restore/part/");

    private static final int STEPS_LEFT_WHEN_FULL = 2;
    private static final int STEPS_LEFT_WITH_ROOM = 3;

    /** Long, because space must be freed first. */
    private static final Duration RETRY = Duration.ofSeconds(30);
    private static final Duration RETRY_WHEN_BUSY = Duration.ofSeconds(1);

    private final Supplier<ReadView> views;
    private final LongSupplier size;
    private final LongSupplier limit;
    private final IntSupplier members;
    private final AtomicLong largeInFlight = new AtomicLong();

    /** Writes end on the engine's threads, which must not wait for this object's lock. */
    private final Queue<Runnable> ended = new ConcurrentLinkedQueue<>();
    private final Map<Owner, Long> inFlight = new HashMap<>();
    private final Map<Account, Charges> charged = new HashMap<>();
    private long totalInFlight;

    /** Null while the store has room. */
    private volatile @Nullable Growth growth;

    /** @param size the bytes that count against the limit */
    public Reserve(Supplier<ReadView> views, LongSupplier size, LongSupplier limit, IntSupplier members) {
        this.views = views;
        this.size = size;
        this.limit = limit;
        this.members = members;
    }

    long size() {
        return size.getAsLong();
    }

    long limit() {
        return limit.getAsLong();
    }

    public boolean isFull() {
        return growth != null;
    }

    /** Notices when the store becomes full or has room again. Call it often, so that no history is missed. */
    public synchronized void look() {
        look(0);
    }

    private void look(long wanted) {
        // First, so that the view has what these writes did.
        for (Runnable end = ended.poll(); end != null; end = ended.poll()) {
            end.run();
        }
        long bytes = size();
        Growth known = growth;
        if (bytes < mark(STEPS_LEFT_WITH_ROOM)) {
            if (known != null) {
                growth = null;
                log.info("The store has room again: it holds {} MiB. New data is accepted", bytes >> 20);
            }
            charged.clear();
        } else if (known != null) {
            known.catchUp(views.get());
        } else if (bytes + wanted >= mark(STEPS_LEFT_WHEN_FULL)) {
            growth = new Growth(views.get().revision());
            log.error("The store is full: it holds {} MiB, {} MiB are allowed. Data that keeps growing is rejected",
                    bytes >> 20, limit() >> 20);
        }
    }

    private long mark(int stepsLeft) {
        long most = limit();
        return most - stepsLeft * (most / Tier.STEPS_PER_LIMIT);
    }

    /** Returns whether the audit log has to drop entries to stay within its share. */
    public boolean isAuditLogTooLarge() {
        if (!isFull()) {
            return false;
        }
        synchronized (this) {
            look(0);
            return grown(Owner.AUDIT_LOG) > limit() / AUDIT_SHARES;
        }
    }

    /**
     * Admits a transaction of this thread's action.
     *
     * @return what to run when it has ended
     * @throws StateFullException if it has no room
     * @throws StoreOverloadedException if it may have room, once the writes in flight have ended
     */
    Runnable admit(Txn txn) {
        long most = Demand.atMost(txn);
        if (most == 0) {
            return () -> {};
        }
        long room = mark(STEPS_LEFT_WHEN_FULL) - size() - most;
        if (isFull() || room <= 0) {
            return admitToReserve(txn, most);
        }
        if (most <= Owner.SMALL_BYTES) {
            return () -> {};
        }
        // Large writes in flight on all members together could skip the whole reserve.
        long others = largeInFlight.getAndAdd(most);
        if (others > 0 && others * members.getAsInt() >= room && IncidentSteps.caller() == null) {
            largeInFlight.addAndGet(-most);
            throw new StoreOverloadedException(RETRY_WHEN_BUSY);
        }
        return () -> largeInFlight.addAndGet(-most);
    }

    /** Throws if a transaction of these operations would have no room now. */
    synchronized void preview(List<Operation> operations) {
        if (needsReserve(Demand.atMost(operations))) {
            ReadView view = views.get();
            Demand demand = Demand.of(operations, view);
            if (demand.total() > 0) {
                var _ = decide(demand, view);
            }
        }
    }

    private boolean needsReserve(long most) {
        look(most);
        return isFull() || size() + most >= mark(STEPS_LEFT_WHEN_FULL);
    }

    private synchronized Runnable admitToReserve(Txn txn, long most) {
        if (!needsReserve(most)) {
            return () -> {};
        }
        ReadView view = views.get();
        Demand demand = Demand.of(txn, view);
        long total = demand.total();
        if (total <= 0) {
            return () -> {};
        }
        Payers payers = decide(demand, view);
        payers.owners.forEach((owner, bytes) -> inFlight.merge(owner, bytes, Growth::sum));
        Runnable settle = payers.caller == null ? () -> {} : payers.caller.add(demand, view);
        totalInFlight += total;
        return () -> ended.add(() -> {
            totalInFlight -= total;
            payers.owners.forEach((owner, bytes) -> inFlight.merge(owner, -bytes, Growth::sum));
            settle.run();
        });
    }

    /** Whose shares a write counts against. */
    private record Payers(Map<Owner, Long> owners, @Nullable Charges caller) {}

    /** Such a store has nobody to keep a reserve for, and the backup of a full store is larger than the limit. */
    private boolean restoresIntoAnEmptyStore(Demand demand, ReadView view) {
        return demand.byKey.keySet().stream().allMatch(RESTORE_PARTS::contains) && size()
                - view.read(RESTORE_PARTS, Integer.MAX_VALUE).keys().stream().mapToLong(KeyValue::memoryBytes)
                        .sum() < limit() / Tier.STEPS_PER_LIMIT;
    }

    private Payers decide(Demand demand, ReadView view) {
        if (restoresIntoAnEmptyStore(demand, view)) {
            return new Payers(Map.of(), null);
        }
        String caller = IncidentSteps.caller();
        Tier tier = IncidentSteps.tier(demand.total());
        if (caller == null) {
            requireRoom(tier, totalInFlight + demand.total());
            return decideByOwners(demand, tier, view);
        }
        try {
            return decideByCaller(new Account(caller, tier), demand, view);
        } catch (StateFullException e) {
            if (tier != Tier.KILL_SWITCH || demand.total() > Owner.SMALL_BYTES) {
                throw e;
            }
            return decideByCaller(new Account(caller, Tier.SMALL_IN_INCIDENT), demand, view);
        }
    }

    /** Rejects a write that only its tier limits. */
    void requireRoom(Tier tier, long bytes) {
        if (size() + bytes >= tier.end(limit())) {
            throw refusal("its reserve for such changes is used up");
        }
    }

    private Payers decideByOwners(Demand demand, Tier tier, ReadView view) {
        Map<Owner, Long> growing = new HashMap<>(demand.byOwner);
        growing.entrySet().removeIf(one -> one.getValue() <= 0 || one.getKey().limitsItself());
        long share = limit() / SHARES;
        Charges charges = Account.current(tier).map(account -> charged.computeIfAbsent(account, _ -> new Charges()))
                .orElse(null);
        growing.forEach((owner, bytes) -> {
            long after = grown(owner) + inFlight.getOrDefault(owner, 0L) + bytes;
            if (after > owner.shares() * share && (after > MAX_SHARES * share || charges == null
                    || charges.used(view) + bytes > Owner.MODEST_SHARES * share / Math.max(1, members.getAsInt()))) {
                throw refusal(owner.describe() + " would exceed its share of the reserve");
            }
        });
        return new Payers(growing, charges);
    }

    /** A caller's first large step always passes. Further ones pass while they leave as much as the caller has taken. */
    private Payers decideByCaller(Account account, Demand demand, ReadView view) {
        requireRoom(account.tier(), totalInFlight + demand.total());
        Charges charges = charged.computeIfAbsent(account, _ -> new Charges());
        long used = charges.used(view);
        boolean usedUp;
        if (!account.tier().isHalved()) {
            usedUp = used > limit() / CALLER_PART / Math.max(1, members.getAsInt());
        } else {
            Growth known = growth;
            used = Math.max(used, known == null ? 0 : known.ofCaller(account));
            usedUp = used > 0 && used + 2 * demand.total() > account.tier().end(limit()) - size() - totalInFlight;
        }
        if (usedUp) {
            throw refusal(account.usedUp());
        }
        return new Payers(Map.of(), charges);
    }

    private long grown(Owner owner) {
        Growth known = growth;
        return known == null ? 0 : known.of(owner);
    }

    /** Returns whether a write has failed because the store or its disk is full. */
    public static boolean isLackOfRoom(Throwable failure) {
        return failure instanceof StateFullException || failure instanceof StoreFullException;
    }

    private StateFullException refusal(String reason) {
        return new StateFullException(limit(), RETRY, reason);
    }
}
