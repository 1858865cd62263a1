package dev.roster.server.security;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.Txn;

/** The quotas of namespaces, which admins of everything set. May be used by any thread; {@link #set} waits for the store. */
public final class Quotas {
    private final Store store;

    /** Makes it. */
    public Quotas(Store store) {
        this.store = store;
    }

    /** Returns the quota of a namespace as this member knows it. */
    public NamespaceQuota of(NamespaceName namespace) {
        return NamespaceQuota.of(store.view(), namespace);
    }

    /** Returns the quota of a namespace to somebody who may see it. */
    public NamespaceQuota get(Caller caller, NamespaceName namespace) {
        caller.requireSomewhere(Role.READER, namespace, null);
        return of(namespace);
    }

    /**
     * Sets the quota of a namespace. What there is beyond it stays.
     *
     * @return store revision of the change
     */
    public long set(Caller caller, NamespaceName namespace, NamespaceQuota quota) {
        caller.require(Role.ADMIN, AccessScope.EVERYWHERE);
        if (quota.limitsKeys()) {
            Outcome.await(store.agreeOn(DataVersion.KEYS));
        }
        AuditContext.note("quota of " + namespace, of(namespace).toString(), quota.toString());
        return Outcome.await(store.commit(Txn.of(quota.put(namespace)))).revision().value();
    }
}
