package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.AnswerTooLargeException;
import dev.roster.server.store.Key;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;

/** Size limits of keys, transactions and responses. */
public final class KeyLimits {

    /**
     * Limit (Key-value store): Size of a key.
     *
     * <p>The store's limit minus the longest tree prefix.
     */
    public static final int MAX_KEY_BYTES = 4000;

    /**
     * Limit (Key-value store): Size of a value.
     *
     * <p>etcd's default request limit.
     */
    public static final int MAX_VALUE_BYTES = 1536 * 1024;

    /**
     * Limit (Key-value store): Operations, and conditions, of a transaction including nested ones; it may take 2.3 MB.
     *
     * <p>Each may become three in the store (see {@link TreeTxn}), and the audit log needs some too.
     */
    public static final int MAX_OPERATIONS = 320;

    /**
     * Limit (Key-value store): Nesting depth of a transaction.
     *
     * <p>Guards and the audit log take the store's other two levels.
     */
    public static final int MAX_DEPTH = Txn.MAX_DEPTH - 2;

    /** Limit (Key-value store): Keys in a response, except for reads by etcd v3. */
    public static final int MAX_ANSWER_KEYS = 100_000;

    /**
     * Limit (Key-value store): Size of a response, except for reads by etcd v3.
     *
     * <p>An edge holds a copy until they are sent.
     */
    public static final int MAX_ANSWER_BYTES = 32 * 1024 * 1024;

    /**
     * Limit (Key-value store): Keys in a transaction's ranges besides the largest; deleted keys count while in the
     * history.
     *
     * <p>Other commands wait some tens of milliseconds for this many.
     */
    public static final int MAX_SPAN = 250_000;

    /**
     * Limit (Key-value store): Keys of a lease, for callers with grants on only some keys.
     *
     * <p>Limit on a lease's keys if the caller has grants on only some keys, since each put then checks them all.
     */
    public static final int MAX_CHECKED_LEASE_KEYS = 10_000;

    /**
     * Limit (Key-value store): etcd v3 watches of a member; or one for each 20 KiB of heap, if that is more. One user at
     * one address may have 25,000.
     *
     * <p>About 50 MB.
     */
    public static final int MAX_WATCHES = 50_000;

    /** Limit per user and address, so that a client that leaks watches leaves some for others. */
    static final int MAX_WATCHES_OF_CALLER = MAX_WATCHES / 2;

    private KeyLimits() {}

    static Key checked(Key key) {
        checkMost("key", key.size(), MAX_KEY_BYTES, " bytes");
        return key;
    }

    static Value checked(Value value) {
        checkMost("value", value.size(), MAX_VALUE_BYTES, " bytes");
        return value;
    }

    /** Rejects a number beyond a limit. The unit begins with a space. */
    public static void checkMost(String field, int given, int most, String unit) {
        if (given > most) {
            throw new InvalidArgumentException(field, given + unit, "at most " + most + unit);
        }
    }

    static boolean fitsAnswer(int keys, long bytes) {
        return keys <= MAX_ANSWER_KEYS && bytes <= MAX_ANSWER_BYTES;
    }

    /** Rejects a response that is too large. */
    public static void checkAnswer(int keys, long bytes) {
        if (!fitsAnswer(keys, bytes)) {
            throw new AnswerTooLargeException(MAX_ANSWER_KEYS, MAX_ANSWER_BYTES);
        }
    }
}
