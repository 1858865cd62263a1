package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;

/** Namespace quotas, which global admins set. Thread-safe; {@link #set} blocks on the store. */
public final class Quotas {
    private final Store store;

    public Quotas(Store store) {
        this.store = store;
    }

    /** Returns the quota of a namespace from the local replica. */
    public NamespaceQuota of(NamespaceName namespace) {
        return NamespaceQuota.of(store.view(), namespace);
    }

    /** Returns the quota of a namespace, after an access check. */
    public NamespaceQuota get(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return of(namespace);
    }

    /**
     * Sets the quota of a namespace. Existing data beyond it is kept.
     *
     * @return store revision of the change
     */
    public long set(Caller caller, NamespaceName namespace, NamespaceQuota quota) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        AuditContext.note("quota of " + namespace, of(namespace).toString(), quota.toString());
        return Outcome.await(store.commit(Txn.of(quota.put(namespace)))).revision().value();
    }
}
