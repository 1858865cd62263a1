package dev.roster.server.security;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;

/**
 * How much a namespace may have of what all of them share. Other limits, of the whole server and of one caller, hold besides.
 *
 * @param instances most instances of all its services together
 * @param items most items of configuration
 * @param streams most streams that follow something in it, at each member
 * @param requests most requests for something in it that are worked on at the same time, at each member
 * @param keys most keys of all its trees together; a lease of keys counts as one
 * @param keyBytes most bytes of these keys and their values
 */
public record NamespaceQuota(int instances, int items, int streams, int requests, int keys, long keyBytes) {

    /** Without a limit of its own. */
    public static final int NONE = Integer.MAX_VALUE;

    /** Without a limit of its own, of bytes. */
    public static final long NO_BYTES = Long.MAX_VALUE;

    /** That of a namespace of which nothing is said. */
    public static final NamespaceQuota UNLIMITED = new NamespaceQuota(NONE, NONE, NONE, NONE);

    private static final String PREFIX = "security/quota/";

    /** The second came with {@link DataVersion#KEYS}, and is written only where keys are limited. */
    private static final int VERSION = 2;

    /** Refuses anything below 1 with {@link InvalidArgumentException}: whoever is to do nothing gets no grant. */
    public NamespaceQuota {
        check("instances", instances);
        check("items", items);
        check("streams", streams);
        check("requests", requests);
        check("keys", keys);
        check("keyBytes", keyBytes);
    }

    /** Makes one that does not limit keys. */
    public NamespaceQuota(int instances, int items, int streams, int requests) {
        this(instances, items, streams, requests, NONE, NO_BYTES);
    }

    /** Tells whether it says anything of keys. */
    public boolean limitsKeys() {
        return keys != NONE || keyBytes != NO_BYTES;
    }

    private static void check(String field, long value) {
        if (value < 1) {
            throw new InvalidArgumentException(field, value, "1 or more, or none for no limit");
        }
    }

    /** Returns that of a namespace. */
    public static NamespaceQuota of(ReadView view, NamespaceName namespace) {
        return view.find(key(namespace)).map(NamespaceQuota::read).orElse(UNLIMITED);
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
        ValueWriter writer = new ValueWriter(limitsKeys() ? VERSION : 1).number(instances).number(items).number(streams)
                .number(requests);
        if (limitsKeys()) {
            writer.number(keys).number(keyBytes);
        }
        return new PutKey(key(namespace), writer.toValue()).withoutPrevious();
    }

    private static Key key(NamespaceName namespace) {
        return Key.of(PREFIX + namespace);
    }
}
