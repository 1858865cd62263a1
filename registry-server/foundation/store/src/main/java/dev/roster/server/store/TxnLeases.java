package dev.roster.server.store;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.StoreException.InvalidCommandException;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What a transaction does to leases if its compares hold, so that a registration or deregistration is one command.
 *
 * @param grant granted before the operations run; the transaction is rejected if the id is in use
 * @param renewed gets a full TTL when the leader applies the transaction, unless it is already expiring
 * @param released revoked after the operations and at their revision, except those that still hold an
 *     {@linkplain Lease#INSTANCE_PREFIX instance}. No operation may write a key with such a lease
 */
public record TxnLeases(@Nullable GrantLease grant, LeaseId renewed, List<LeaseId> released) {

    public static final TxnLeases NONE = new TxnLeases(null, LeaseId.NONE, List.of());

    public TxnLeases {
        released = List.copyOf(released);
        if (released.size() > RevokeLeases.MAX_LEASES) {
            throw new InvalidCommandException("released", released.size() + " leases",
                    "at most " + RevokeLeases.MAX_LEASES);
        }
    }

    public boolean isEmpty() {
        return grant == null && renewed.isNone() && released.isEmpty();
    }
}
