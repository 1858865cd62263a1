package dev.roster.server.kv.consul;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;

/**
 * A Consul key with its value and attributes.
 *
 * @param created the revision that created it
 * @param modified the revision that last changed its value or its attributes
 */
public record Entry(String key, Value value, Attributes attributes, long created, long modified) {

    /**
     * Limit (Consul): Size of a value, or of all values in a transaction.
     *
     * <p>Consul's default.
     */
    public static final int MAX_VALUE_BYTES = 512 * 1024;

    /**
     * Limit (Consul): Size of a key in UTF-8.
     *
     * <p>The single command that ends a session names each of its keys up to eight times.
     */
    static final int MAX_KEY_BYTES = 1024;

    /**
     * What a key has beside its value.
     *
     * @param flags 64 bits that are opaque to the server
     * @param lockIndex how often it was locked since it was created
     * @param session the id of the session that holds it, empty if none does
     */
    public record Attributes(long flags, long lockIndex, String session) {

        static final Attributes NONE = new Attributes(0, 0, "");

        private static final int VERSION = 1;

        static Attributes decode(KeyValue stored) {
            ValueReader reader = new ValueReader(stored.value(), VERSION);
            Attributes read = new Attributes(reader.number("flags"), reader.number("lock index"),
                    reader.text("session"));
            reader.end();
            return read;
        }

        Value encode() {
            return new ValueWriter(VERSION).number(flags).number(lockIndex).text(session).toValue();
        }

        Attributes withFlags(long other) {
            return new Attributes(other, lockIndex, session);
        }

        Attributes lockedBy(String holder) {
            return session.equals(holder) ? this : new Attributes(flags, lockIndex + 1, holder);
        }

        Attributes released() {
            return new Attributes(flags, lockIndex, "");
        }
    }

    /** Returns a copy of the value. */
    public byte[] bytes() {
        return value.toBytes();
    }

    Entry withoutValue() {
        return new Entry(key, Value.EMPTY, attributes, created, modified);
    }

    /** Rejects a key or prefix that is too long, or was not UTF-8. */
    static String checked(String key) {
        if (key.getBytes(UTF_8).length > MAX_KEY_BYTES
                || key.codePoints()
                        .anyMatch(point -> point == 0xfffd || Character.getType(point) == Character.SURROGATE)) {
            throw new InvalidArgumentException("key", key, "at most " + MAX_KEY_BYTES + " bytes of UTF-8");
        }
        return key;
    }
}
