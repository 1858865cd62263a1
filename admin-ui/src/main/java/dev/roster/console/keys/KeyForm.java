package dev.roster.console.keys;

import dev.roster.api.kv.KeyEntry;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A value on its way to a key.
 *
 * @param seenKey the key whose value the user has seen, empty if none
 * @param seen the revision that wrote that value, 0 if none
 * @param ttl seconds of a new lease, as they were typed
 * @param detach whether the key is to lose the lease that it has
 */
record KeyForm(String key, String seenKey, long seen, String content, Spelling spelling, String ttl, boolean detach) {
    private static final Pattern SECONDS = Pattern.compile("(?:[1-9][0-9]{0,9})?");

    /** For a key that does not exist. */
    static KeyForm of(String key, byte[] value) {
        Spelling spelling = Spelling.of(value);
        return new KeyForm(key, "", 0, spelling.write(value), spelling, "", false);
    }

    /** The same, to replace what the key has now; null if it has nothing. */
    KeyForm over(@Nullable KeyEntry present) {
        return new KeyForm(key, key, present == null ? 0 : present.modRevision(), content, spelling, ttl, detach);
    }

    /** The revision that may be replaced. Whoever has typed another key has not seen its value, so there must be none. */
    long replaces() {
        return key.equals(seenKey) ? seen : 0;
    }

    /** A put without a lease would let a key outlive its program. */
    boolean keepsLease() {
        return replaces() != 0 && ttl.isEmpty() && !detach;
    }

    @Nullable
    Duration timeToLive() {
        return ttl.isEmpty() ? null : Duration.ofSeconds(Long.parseLong(ttl));
    }

    byte[] value() {
        return spelling.read(content);
    }

    /** The first field that cannot be read. */
    Optional<String> flaw() {
        if (key.isEmpty()) {
            return Optional.of("key");
        }
        try {
            value();
        } catch (IllegalArgumentException e) {
            return Optional.of("content");
        }
        return SECONDS.matcher(ttl).matches() ? Optional.empty() : Optional.of("ttl");
    }
}
