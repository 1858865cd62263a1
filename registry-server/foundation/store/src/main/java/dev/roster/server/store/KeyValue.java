package dev.roster.server.store;

/**
 * A key with its value as of some revision.
 *
 * @param key the key
 * @param value the value
 * @param created revision at which the key was last created
 * @param modified revision of the last write to it
 * @param version number of writes since {@code created}; 1 for a new key
 * @param lease the lease it is attached to, or {@link LeaseId#NONE}
 */
public record KeyValue(Key key, Value value, Revision created, Revision modified, long version, LeaseId lease) {

    /** Memory overhead beyond key and value (measured: docs/internals/store.md). An image needs less. */
    public static final int OWN_BYTES = 300;

    /** Returns about how many bytes it takes in memory. */
    public long memoryBytes() {
        return (long) OWN_BYTES + key.size() + value.size();
    }

    /** Returns the same with an empty value. */
    public KeyValue withoutValue() {
        return new KeyValue(key, Value.EMPTY, created, modified, version, lease);
    }
}
