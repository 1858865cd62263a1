package dev.roster.server.api.wire;

import dev.roster.api.kv.KeyChange;
import dev.roster.api.kv.KeyEntry;
import dev.roster.api.kv.KeyTarget;
import dev.roster.api.kv.KeyText;
import dev.roster.api.kv.KeyWritten;
import dev.roster.api.kv.ValueText;
import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.kv.Tree;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.LeaseId;
import java.time.Duration;
import java.util.Arrays;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** Maps keys to API records, and reads keys from requests. */
public final class KeyRecords {

    /** A value size that means no truncation. */
    public static final int WHOLE = Integer.MAX_VALUE;

    private static final int LONGEST_CHARACTER_BYTES = 4;

    private KeyRecords() {}

    /** Reads a key. */
    public static Key key(String field, @Nullable String text) {
        byte[] bytes = text == null ? new byte[0] : KeyText.bytes(text);
        if (bytes.length == 0 || bytes.length > KeyLimits.MAX_KEY_BYTES) {
            throw new InvalidArgumentException(field, bytes.length + " bytes",
                    "1 to " + KeyLimits.MAX_KEY_BYTES + " bytes");
        }
        return Key.of(bytes);
    }

    /** Reads an object that has either a key or a prefix. */
    public static KeyRange range(String path, @Nullable String key, @Nullable String prefix) {
        if ((key == null) == (prefix == null)) {
            throw new InvalidArgumentException(path, key == null ? "neither" : "both", "either key or prefix");
        }
        if (prefix == null) {
            return KeyRange.of(key(path + ".key", key));
        }
        return prefix.isEmpty() ? KeyRange.ALL : KeyRange.prefix(key(path + ".prefix", prefix));
    }

    /** The inverse of {@link #range}. */
    public static KeyTarget target(NamespaceName namespace, Tree.Kind kind, KeyRange range) {
        String tree = kind == Tree.Kind.KEYS ? null : kind.label();
        return range.isSingleKey()
                ? new KeyTarget(namespace.value(), text(range.from()), null, tree)
                : new KeyTarget(namespace.value(), null, range.equals(KeyRange.ALL) ? "" : text(range.from()), tree);
    }

    /** Formats a key. */
    public static String text(Key key) {
        return KeyText.of(key.toBytes());
    }

    /** Formats a lease id as etcdctl does. */
    public static String text(LeaseId lease) {
        return HexFormat.of().toHexDigits(lease.value());
    }

    /** Makes the record of a key with its whole value. */
    public static KeyEntry entry(KeyValue key) {
        return entry(key, WHOLE, null);
    }

    /** Makes the record of a key with at most so many bytes of its value. */
    public static KeyEntry entry(KeyValue key, int valueBytes, @Nullable Duration ttl) {
        byte[] value = cut(key.value().toBytes(), valueBytes);
        String text = ValueText.of(value);
        return new KeyEntry(text(key.key()), text, text == null ? ValueText.base64(value) : null, key.value().size(),
                key.version(), key.created().value(), key.modified().value(), lease(key), ttl, null, null);
    }

    /** Makes the record of a key that was just written. */
    public static KeyWritten written(KeyValue key) {
        return new KeyWritten(text(key.key()), key.modified().value(), key.version(), lease(key));
    }

    /** Makes the record of what a revision did to a key. */
    public static KeyChange change(NamespaceName namespace, long revision, KeyEvent event, int valueBytes) {
        KeyValue current = event.current();
        return new KeyChange(namespace.value(), text(event.key()), revision,
                current == null ? null : entry(current, valueBytes, null));
    }

    private static @Nullable String lease(KeyValue key) {
        return key.lease().isNone() ? null : text(key.lease());
    }

    /** Truncates at a UTF-8 character boundary, so that a prefix of valid text is valid text. */
    private static byte[] cut(byte[] value, int most) {
        if (value.length <= most) {
            return value;
        }
        for (int end = most; end >= 0 && end > most - LONGEST_CHARACTER_BYTES; end--) {
            if ((value[end] & 0xc0) != 0x80) {
                return Arrays.copyOf(value, end);
            }
        }
        return Arrays.copyOf(value, most);
    }
}
