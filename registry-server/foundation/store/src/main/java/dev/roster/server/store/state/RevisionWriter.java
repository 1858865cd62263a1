package dev.roster.server.store.state;

import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.Value;
import dev.roster.server.store.state.KeyIndex.KeyChain;
import org.jspecify.annotations.Nullable;

/**
 * Collects the changes of the next revision. They enter the contents immediately, invisible to readers of earlier
 * revisions, and become visible together on {@link #publish}. There is no rollback: callers validate first.
 */
final class RevisionWriter {
    private final Contents contents;
    private final Revision next;
    private @Nullable Version first;
    private @Nullable Version last;

    RevisionWriter(Contents contents) {
        this.contents = contents;
        this.next = contents.revision().next();
    }

    /** Puts a key into contents that are being built, as of before their first revision. */
    static void load(Contents contents, Key key, Value value, Revision created, Revision modified, long version,
            LeaseId lease) {
        LeaseTable.Holding holding = holding(contents, lease);
        KeyChain chain = contents.load(new KeyValue(key, value, created, modified, version, shared(lease, holding)));
        if (holding != null) {
            holding.attach(chain);
        }
    }

    /** Writes a key; attaches it to the lease if that exists. Returns what was there before. */
    @Nullable
    KeyValue put(Key key, Value value, LeaseId lease) {
        KeyChain chain = contents.keys.find(key);
        Version previous = chain == null ? null : chain.newest();
        KeyValue before = previous == null ? null : previous.current;
        Key known = previous == null ? key : previous.key;
        LeaseTable.Holding holding = holding(contents, lease);
        Revision created = before == null ? next : before.created();
        long count = before == null ? 1 : before.version() + 1;
        KeyValue after = new KeyValue(known, value, created, next, count, shared(lease, holding));
        Version version = new Version(known, next.value(), after, previous);
        if (chain == null) {
            chain = contents.keys.add(version);
        } else {
            chain.add(version);
        }
        if (before != null && !before.lease().equals(lease)) {
            detach(chain, before);
        }
        if (holding != null) {
            holding.attach(chain);
        }
        link(version);
        return before;
    }

    /** Deletes a key. Returns its previous value, or null if it did not exist and nothing changed. */
    @Nullable
    KeyValue delete(KeyChain chain) {
        Version previous = chain.newest();
        KeyValue before = previous.current;
        if (before != null) {
            detach(chain, before);
            Version version = new Version(previous.key, next.value(), null, previous);
            chain.add(version);
            link(version);
        }
        return before;
    }

    /** Adds a lease, or throws {@link LeaseExistsException} without a change. */
    void grant(GrantLease grant) {
        if (contents.leases.find(grant.id()) != null) {
            throw new LeaseExistsException(grant.id());
        }
        contents.leases.add(new Lease(grant.id(), grant.ttl()));
    }

    /** Removes a lease, and deletes its keys in their order. */
    void revoke(LeaseTable.Holding holding) {
        for (KeyChain chain : holding.chains(contents.keys)) {
            // The slots are dropped with the lease, so they need no update.
            chain.leaseSlot = KeyChain.NO_SLOT;
            delete(chain);
        }
        contents.leases.remove(holding.lease.id());
    }

    /** Publishes the changes, if any, as the next revision. Returns the resulting revision. */
    Revision publish() {
        if (first == null) {
            return contents.revision();
        }
        contents.publish(next, first);
        return next;
    }

    /** Returns the revision as of which the changes so far would be seen. */
    Revision reached() {
        return first == null ? contents.revision() : next;
    }

    private void link(Version version) {
        contents.count(version);
        if (last == null) {
            first = version;
        } else {
            last.next = version;
        }
        last = version;
    }

    /** Returns the id of the lease as the table holds it, so that a thousand keys of a lease share one object. */
    private static LeaseId shared(LeaseId lease, LeaseTable.@Nullable Holding holding) {
        if (holding != null) {
            return holding.lease.id();
        }
        return lease.isNone() ? LeaseId.NONE : lease;
    }

    private static LeaseTable.@Nullable Holding holding(Contents contents, LeaseId lease) {
        return lease.isNone() ? null : contents.leases.find(lease);
    }

    private void detach(KeyChain chain, KeyValue before) {
        LeaseTable.Holding holding = chain.leaseSlot == KeyChain.NO_SLOT ? null : holding(contents, before.lease());
        if (holding != null) {
            holding.detach(chain);
        }
    }
}
