package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Optional;

/**
 * A namespace's limits on shared resources. Server-wide and per-caller limits apply as well.
 *
 * @param instances maximum instances across its services
 * @param items maximum configuration items
 * @param streams maximum watch streams, per member
 * @param requests maximum concurrent requests, per member
 * @param keys maximum keys across its trees; a key lease counts as one
 * @param keyBytes maximum bytes of these keys and their values
 */
public record NamespaceQuota(int instances, int items, int streams, int requests, int keys, long keyBytes) {

    /** No limit. */
    public static final int NONE = Integer.MAX_VALUE;

    /** No limit on bytes. */
    public static final long NO_BYTES = Long.MAX_VALUE;

    /** The default quota. */
    public static final NamespaceQuota UNLIMITED = new NamespaceQuota(NONE, NONE, NONE, NONE);

    /** With this much room left, concurrent requests are not checked against each other. */
    public static final int AMPLE_ROOM = 1000;

    private static final String PREFIX = "security/quota/";

    /** Version 1 has no limits on keys. */
    private static final int VERSION = 2;

    /** Rejects values below 1 with {@link InvalidArgumentException}; to deny access, withhold grants instead. */
    public NamespaceQuota {
        check("instances", instances);
        check("items", items);
        check("streams", streams);
        check("requests", requests);
        check("keys", keys);
        check("keyBytes", keyBytes);
    }

    /** Creates a quota that does not limit keys. */
    public NamespaceQuota(int instances, int items, int streams, int requests) {
        this(instances, items, streams, requests, NONE, NO_BYTES);
    }

    public boolean limitsKeys() {
        return keys != NONE || keyBytes != NO_BYTES;
    }

    private static void check(String field, long value) {
        if (value < 1) {
            throw new InvalidArgumentException(field, value, "1 or more, or none for no limit");
        }
    }

    /** Returns the quota of a namespace. */
    public static NamespaceQuota of(ReadView view, NamespaceName namespace) {
        return view.find(key(namespace)).map(NamespaceQuota::read).orElse(UNLIMITED);
    }

    /**
     * Returns the condition that keeps concurrent creations within a quota: each takes a revision, so a key that is too new may
     * be one too many. Empty while there is more room than requests can run at once.
     */
    public static Optional<Compare> grownByAtMost(long keys, KeyRange range, ReadView view) {
        return keys >= AMPLE_ROOM
                ? Optional.empty()
                : Optional.of(new Compare(range, Compare.Field.CREATED, Compare.Relation.LESS,
                        view.revision().value() + keys + 1, null));
    }

    private static NamespaceQuota read(KeyValue entry) {
        ValueReader reader = new ValueReader(entry.value(), VERSION);
        boolean withKeys = reader.version() > 1;
        NamespaceQuota quota = new NamespaceQuota((int) reader.number("instances"), (int) reader.number("items"),
                (int) reader.number("streams"), (int) reader.number("requests"),
                withKeys ? (int) reader.number("keys") : NONE, withKeys ? reader.number("keyBytes") : NO_BYTES);
        reader.end();
        return quota;
    }

    Operation put(NamespaceName namespace) {
        if (equals(UNLIMITED)) {
            return new DeleteKeys(key(namespace)).withoutPrevious();
        }
        ValueWriter writer = new ValueWriter(VERSION).number(instances).number(items).number(streams).number(requests)
                .number(keys).number(keyBytes);
        return new PutKey(key(namespace), writer.toValue()).withoutPrevious();
    }

    static Key key(NamespaceName namespace) {
        return Key.of(PREFIX + namespace);
    }
}
