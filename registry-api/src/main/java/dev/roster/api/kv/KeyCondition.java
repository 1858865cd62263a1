package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * Compares one attribute of a key: its value, its version or one of its revisions. The numbers of a key that does not
 * exist are 0, and no comparison of its value holds.
 *
 * @param key in {@link KeyText} encoding; required
 * @param is the required relation between the key's attribute and the given value; null means equal
 * @param value a value as text
 * @param valueBase64 a value of any bytes
 * @param version how often it was written
 * @param createRevision the revision that created it
 * @param modRevision the revision that wrote it last
 */
public record KeyCondition(@Nullable String key, @Nullable Relation is, @Nullable String value,
        @Nullable String valueBase64, @Nullable Long version, @Nullable Long createRevision,
        @Nullable Long modRevision) {

    /** How two numbers, or two values byte by byte, relate. */
    public enum Relation {
        EQUAL, UNEQUAL, LESS, GREATER
    }

    /** Holds if there is no such key. */
    public static KeyCondition absent(String key) {
        return writtenAt(key, 0);
    }

    /** Holds if there is such a key. */
    public static KeyCondition exists(String key) {
        return new KeyCondition(key, Relation.GREATER, null, null, null, null, 0L);
    }

    /** Holds if this revision was the last that wrote the key. */
    public static KeyCondition writtenAt(String key, long modRevision) {
        return new KeyCondition(key, null, null, null, null, null, modRevision);
    }

    /** Holds if the key has this text. */
    public static KeyCondition hasValue(String key, String value) {
        return new KeyCondition(key, null, value, null, null, null, null);
    }

    /** Holds if the key has these bytes. */
    public static KeyCondition hasValue(String key, byte[] value) {
        return new KeyCondition(key, null, null, ValueText.base64(value), null, null, null);
    }
}
