package dev.roster.server.kv.consul;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Value;

/**
 * One step of a transaction, which sees the effects of earlier steps. Each verb uses only some of the fields.
 *
 * @param key the key; for tree verbs a prefix, possibly empty
 * @param index the expected revision of the key's last change; for {@link Verb#CAS}, 0 means absent
 * @param session the id of a session, or empty
 */
public record Step(Verb verb, String key, Value value, long flags, long index, String session) {

    /** What a step does, by Consul's names. */
    public enum Verb {
        SET, CAS, LOCK, UNLOCK, DELETE, DELETE_CAS, DELETE_TREE, GET, GET_OR_EMPTY, GET_TREE, CHECK_INDEX, CHECK_SESSION, CHECK_NOT_EXISTS;

        /** Returns whether it may change something. */
        public boolean writes() {
            return compareTo(GET) < 0;
        }

        boolean isOfTree() {
            return this == DELETE_TREE || this == GET_TREE;
        }
    }

    public Step {
        if (Entry.checked(key).isEmpty() && !verb.isOfTree()) {
            throw new InvalidArgumentException("key", null, "at least one character");
        }
    }

    /** Creates a step with a copy of a value of at most {@link Entry#MAX_VALUE_BYTES}. */
    public static Step of(Verb verb, String key, byte[] value, long flags, long index, String session) {
        return new Step(verb, key, Value.of(value), flags, index, session);
    }

    KeyRange range() {
        return verb.isOfTree() ? Layout.granted(key) : KeyRange.of(Key.of(key));
    }
}
