package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * One step of a transaction. It sees what the steps before it did.
 *
 * @param action what is done; required
 * @param key to which key, in {@link KeyText} encoding
 * @param prefix in place of {@code key}: all keys with the prefix are read or deleted
 * @param value what is put, as text
 * @param valueBase64 in place of {@code value}: any bytes
 * @param lease the lease of what is put; null means none
 */
public record KeyOperation(@Nullable Action action, @Nullable String key, @Nullable String prefix,
        @Nullable String value, @Nullable String valueBase64, @Nullable String lease) {

    /** What is done. */
    public enum Action {
        GET, PUT, DELETE
    }

    /** Reads a key. */
    public static KeyOperation get(String key) {
        return new KeyOperation(Action.GET, key, null, null, null, null);
    }

    /** Reads all keys with the prefix. */
    public static KeyOperation getAll(String prefix) {
        return new KeyOperation(Action.GET, null, prefix, null, null, null);
    }

    /** Puts a text. */
    public static KeyOperation put(String key, String value) {
        return new KeyOperation(Action.PUT, key, null, value, null, null);
    }

    /** Puts bytes. */
    public static KeyOperation put(String key, byte[] value) {
        return new KeyOperation(Action.PUT, key, null, null, ValueText.base64(value), null);
    }

    /** Deletes a key, if it exists. */
    public static KeyOperation delete(String key) {
        return new KeyOperation(Action.DELETE, key, null, null, null, null);
    }

    /** Deletes all keys with the prefix. */
    public static KeyOperation deleteAll(String prefix) {
        return new KeyOperation(Action.DELETE, null, prefix, null, null, null);
    }

    /** Returns this put with a lease. */
    public KeyOperation withLease(String id) {
        return new KeyOperation(action, key, prefix, value, valueBase64, id);
    }
}
