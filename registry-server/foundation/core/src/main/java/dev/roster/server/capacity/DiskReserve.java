package dev.roster.server.capacity;

import dev.roster.server.store.Key;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Operation.QueryKeys;
import dev.roster.server.store.Operation.ReadKeys;
import dev.roster.server.store.Operation.UpdateKey;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Admits writes while this member's disk is nearly full. Every write takes room in the log, so nothing is credited. Shares are
 * fractions of what is left, so nobody reaches the end alone. Thread-safe.
 */
public final class DiskReserve {

    /** The end of the reserve, which only small steps of an incident and the audit log may use. */
    private static final long LAST_BYTES = 4L << 20;

    /** Each of an owner's {@linkplain Owner#shares shares} is what is left, divided by this. */
    private static final int SHARES = 32;

    /** A caller who handles an incident may take what is left, divided by these. */
    private static final int CALLER_PART_SMALL = 8;
    private static final int CALLER_PART_LARGE = 2;

    /** What the log needs for an operation or a compare, besides its key and value. */
    private static final int OVERHEAD_BYTES = 48;

    private static final Duration RETRY = Duration.ofSeconds(30);

    private final Supplier<OptionalLong> left;
    private final IntSupplier members;
    private final Map<Owner, Long> ofOwners = new HashMap<>();
    private final Map<Account, Long> ofCallers = new HashMap<>();
    private volatile boolean counting;

    /** @param left the bytes that the engine still accepts; empty while the disk has room */
    public DiskReserve(Supplier<OptionalLong> left, IntSupplier members) {
        this.left = left;
        this.members = members;
    }

    /** Returns whether the disk is nearly full. */
    public boolean isInUse() {
        return left.get().isPresent();
    }

    /** Admits a transaction of this thread's action, or throws {@link StoreFullException}. */
    void admit(Txn txn) {
        OptionalLong known = left.get();
        if (known.isPresent()) {
            charge(List.of(txn), known.getAsLong(), true);
        } else if (counting) {
            forget();
        }
    }

    /** Throws if a transaction of these operations would have no room now. */
    void preview(List<Operation> operations) {
        left.get().ifPresent(bytes -> charge(operations, bytes, false));
    }

    /** Admits the grant of a lease, which has no owner yet. */
    void admitLease() {
        if (IncidentSteps.caller() == null && left.get().orElse(Long.MAX_VALUE) <= LAST_BYTES) {
            throw usedUp();
        }
    }

    private synchronized void forget() {
        counting = false;
        ofOwners.clear();
        ofCallers.clear();
    }

    private synchronized void charge(List<Operation> operations, long bytesLeft, boolean counted) {
        counting = true;
        Map<Owner, Long> writes = new HashMap<>();
        Map<Owner, Long> reads = new HashMap<>();
        operations.forEach(operation -> weigh(operation, writes, reads));
        Long entries = writes.remove(Owner.AUDIT_LOG);
        if (entries != null && writes.isEmpty()) {
            return;
        }
        // An entry is stored twice, before and after it is sealed.
        long total = sum(writes) + sum(reads) + (entries == null ? 0 : 2 * entries);
        String caller = IncidentSteps.caller();
        Tier tier = IncidentSteps.tier(total);
        boolean smallStep = caller != null && total <= Owner.SMALL_BYTES;
        long room = bytesLeft - (smallStep ? 0 : LAST_BYTES);
        if (total >= room) {
            throw usedUp();
        }
        long ofMember = room / Math.max(1, members.getAsInt());
        if (caller == null) {
            chargeOwners(writes.isEmpty() ? reads : writes, total, tier, ofMember / SHARES, counted);
            return;
        }
        Account account = new Account(caller, tier);
        int part = smallStep ? CALLER_PART_SMALL : CALLER_PART_LARGE;
        if (ofCallers.getOrDefault(account, 0L) > ofMember / part) {
            throw new StoreFullException(RETRY, account.usedUp());
        }
        if (counted) {
            ofCallers.merge(account, total, Long::sum);
        }
    }

    /** The owners also pay for the rest of the total, since compares may name keys that many share. */
    private void chargeOwners(Map<Owner, Long> costs, long total, Tier tier, long share, boolean counted) {
        long rest = total - sum(costs);
        Map<Owner, Long> wanted = new HashMap<>();
        costs.forEach((owner, bytes) -> owner.withNamespace()
                .forEach(one -> wanted.merge(one, bytes + rest / costs.size(), Long::sum)));
        Optional<Account> account = Account.current(tier);
        boolean modest = account.filter(one -> ofCallers.getOrDefault(one, 0L) + total <= Owner.MODEST_SHARES * share)
                .isPresent();
        wanted.forEach((owner, bytes) -> {
            if (!modest && ofOwners.getOrDefault(owner, 0L) + bytes > owner.shares() * share) {
                throw new StoreFullException(RETRY, owner.describe() + " would exceed its share of the reserve");
            }
        });
        if (counted) {
            wanted.forEach((owner, bytes) -> ofOwners.merge(owner, bytes, Long::sum));
            account.ifPresent(one -> ofCallers.merge(one, total, Long::sum));
        }
    }

    private static long sum(Map<Owner, Long> costs) {
        return costs.values().stream().mapToLong(Long::longValue).sum();
    }

    private static void weigh(Operation operation, Map<Owner, Long> writes, Map<Owner, Long> reads) {
        switch (operation) {
            case PutKey put -> weigh(put.key(), put.value(), writes);
            case UpdateKey update -> weigh(update.key(), update.value(), writes);
            case DeleteKeys delete -> weigh(delete.range().from(), null, writes);
            case ReadKeys read -> weigh(read.range().from(), null, reads);
            case QueryKeys query -> weigh(query.query().range().from(), null, reads);
            case Txn txn -> {
                txn.compares().forEach(compare -> weigh(compare.range().from(), compare.value(), reads));
                txn.then().forEach(inner -> weigh(inner, writes, reads));
                txn.otherwise().forEach(inner -> weigh(inner, writes, reads));
            }
        }
    }

    private static void weigh(Key key, @Nullable Value value, Map<Owner, Long> costs) {
        long bytes = (long) OVERHEAD_BYTES + key.size() + (value == null ? 0 : value.size());
        costs.merge(Owner.of(key, bytes), bytes, Long::sum);
    }

    private static StoreFullException usedUp() {
        return new StoreFullException(RETRY, "its reserve for such changes is used up");
    }
}
