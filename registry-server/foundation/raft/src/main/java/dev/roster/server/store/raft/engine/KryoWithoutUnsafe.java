package dev.roster.server.store.raft.engine;

import dev.roster.server.store.raft.PrivateField;

/**
 * Makes Kryo 4.0.2, which serializes Atomix's entries and messages, use reflection instead of {@code sun.misc.Unsafe}. A
 * later JDK denies that by default. The bytes are the same. Atomix creates its Kryo instances itself, so their own setting
 * is out of reach.
 */
final class KryoWithoutUnsafe {

    private KryoWithoutUnsafe() {}

    /** Each entry point of this package calls it, before Atomix creates a serializer. */
    static void apply() {
        try {
            Class<?> serializer = Class.forName("com.esotericsoftware.kryo.serializers.FieldSerializer");
            // A static field has no owner, so any will do.
            new PrivateField(serializer, "unsafeAvailable").set(serializer, false);
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException("this is not Kryo 4.0.2", e);
        }
    }
}
