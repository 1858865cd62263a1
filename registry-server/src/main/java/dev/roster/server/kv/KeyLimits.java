package dev.roster.server.kv;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyException.AnswerTooLargeException;
import dev.roster.server.store.Key;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;

/** How large keys, transactions and answers may be. */
public final class KeyLimits {

    /** Longest key: what the store takes, less the longest prefix of a tree. */
    public static final int MAX_KEY_BYTES = 4000;

    /** Longest value: the largest request that etcd takes unless it is told otherwise. */
    public static final int MAX_VALUE_BYTES = 1536 * 1024;

    /**
     * Most operations of a transaction, both branches and nested ones together, and most compares. Each may become three in the store,
     * see {@link TreeTxn}, and the audit log needs some as well.
     */
    public static final int MAX_OPERATIONS = 320;

    /** Deepest nesting, 1 being none. Guards and the audit log take the store's other two levels. */
    public static final int MAX_DEPTH = Txn.MAX_DEPTH - 2;

    /** Most keys in one answer. */
    public static final int MAX_ANSWER_KEYS = 100_000;

    /** Most bytes of keys and values in one answer: an edge holds a copy of them until they are sent. */
    public static final int MAX_ANSWER_BYTES = 32 * 1024 * 1024;

    /**
     * Most keys that the ranges of a transaction pass together, besides the largest that it reads or deletes: some hundredths of a
     * second for which other commands wait.
     */
    public static final int MAX_SPAN = 250_000;

    /** Most keys of a lease that is used by somebody with grants on some keys only, since each put then looks at all of them. */
    public static final int MAX_CHECKED_LEASE_KEYS = 10_000;

    /** Most watches of a member, besides those of waiting candidates: about 50 MB. */
    public static final int MAX_WATCHES = 50_000;

    /** Most watches of one user at one address, so that a client that leaks them leaves some for the others. */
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

    /** Refuses a number beyond a limit. The unit begins with a space. */
    public static void checkMost(String field, int given, int most, String unit) {
        if (given > most) {
            throw new InvalidArgumentException(field, given + unit, "at most " + most + unit);
        }
    }

    /** Refuses an answer that is too large. */
    public static void checkAnswer(int keys, long bytes) {
        if (keys > MAX_ANSWER_KEYS || bytes > MAX_ANSWER_BYTES) {
            throw new AnswerTooLargeException(MAX_ANSWER_KEYS, MAX_ANSWER_BYTES);
        }
    }
}
