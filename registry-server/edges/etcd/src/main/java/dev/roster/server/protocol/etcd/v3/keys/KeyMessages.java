package dev.roster.server.protocol.etcd.v3.keys;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import dev.roster.api.kv.KeyText;
import dev.roster.etcd.KeyValuePair;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.protocol.etcd.v3.EtcdException;
import dev.roster.server.protocol.etcd.v3.Statuses;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import java.util.Map;

/** Converts keys, values and ranges to and from messages. */
public final class KeyMessages {

    /** As the end of a range: no end. As its beginning: the least key. */
    public static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** Maximum bytes of a key in an audit entry. */
    private static final int AUDITED_BYTES = 200;

    private KeyMessages() {}

    static Key key(ByteString key) {
        if (key.isEmpty()) {
            throw new EtcdException(Statuses.NO_KEY);
        }
        if (key.size() > Key.MAX_BYTES) {
            throw new InvalidArgumentException("key", key.size() + " bytes",
                    "at most " + KeyLimits.MAX_KEY_BYTES + " bytes");
        }
        return Key.of(key.asReadOnlyByteBuffer());
    }

    static Value value(ByteString value) {
        return Value.of(value.asReadOnlyByteBuffer());
    }

    /** Returns the range that etcd means by a key and an end, which is empty for that key alone. */
    public static KeyRange range(ByteString key, ByteString end) {
        return end.isEmpty() ? KeyRange.of(key(key)) : new KeyRange(key(key), end.equals(ZERO) ? null : key(end));
    }

    /** Returns a key as messages have it. */
    public static ByteString bytes(Key key) {
        return UnsafeByteOperations.unsafeWrap(key.toBytes());
    }

    static KeyValuePair pair(KeyValue stored) {
        // Protobuf would copy a read-only buffer, and the copies of large responses make garbage collections long.
        ByteString value = ByteString.EMPTY;
        for (byte[] piece : stored.value().unsafePieces()) {
            value = value.concat(UnsafeByteOperations.unsafeWrap(piece));
        }
        return KeyValuePair.newBuilder().setKey(bytes(stored.key())).setValue(value)
                .setCreateRevision(stored.created().value()).setModRevision(stored.modified().value())
                .setVersion(stored.version()).setLease(stored.lease().value()).build();
    }

    /** Names a key for the audit log. */
    static Map<String, String> target(ByteString key) {
        return Map.of("key", shown(key));
    }

    /** Names a range for the audit log. */
    static Map<String, String> target(ByteString key, ByteString end) {
        return end.isEmpty() ? target(key) : Map.of("key", shown(key), "end", shown(end));
    }

    private static String shown(ByteString key) {
        if (key.size() > AUDITED_BYTES) {
            return shown(key.substring(0, AUDITED_BYTES)) + "…";
        }
        return KeyText.of(key.toByteArray());
    }
}
