package dev.roster.api.kv;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * A key with its value.
 *
 * @param key in {@link KeyText} encoding
 * @param value the value, if it is text; truncated if the caller requested that
 * @param valueBase64 the same if it is not text
 * @param size bytes of the whole value
 * @param version how often it was written since it was created, from 1
 * @param createRevision the revision that created it
 * @param modRevision the revision that wrote it last: its entity tag
 * @param lease the lease with which it is deleted, 16 hexadecimal digits; null if it has none
 * @param ttl the time to live of that lease, or of an etcd v2 node; returned when the key is read or listed
 * @param flags the number that a client of Consul has given it, unsigned 64-bit; null for 0; returned like {@code ttl}
 * @param session the session of Consul that has locked it, null if none has; returned like {@code ttl}
 */
public record KeyEntry(String key, @Nullable String value, @Nullable String valueBase64, int size, long version,
        long createRevision, long modRevision, @Nullable String lease, @Nullable Duration ttl, @Nullable String flags,
        @Nullable String session) {

    /** Returns a copy with other flags and another session. */
    public KeyEntry with(@Nullable String otherFlags, @Nullable String otherSession) {
        return new KeyEntry(key, value, valueBase64, size, version, createRevision, modRevision, lease, ttl, otherFlags,
                otherSession);
    }

    /** Returns the bytes of the value, as far as they were sent. */
    public byte[] bytes() {
        return ValueText.bytes(value, valueBase64);
    }
}
