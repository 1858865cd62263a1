package dev.roster.server.store;

import dev.roster.server.store.Operation.PutKey;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/**
 * What a restore remembers of the state that it has replaced. An operator who restores too old a backup, and then a newer
 * one, would otherwise lose what was stopped since that one.
 *
 * <p>A copy has the format of its original, and the key {@code cluster/restore/replaced/<original key>}. Backups exclude
 * these keys.
 */
public final class ReplacedKeys {
    private static final Key PREFIX = Key.of("cluster/restore/replaced/");

    /** Restores that are further apart do not belong to one incident. */
    private static final Duration CARRIED_FOR = Duration.ofDays(7);

    private ReplacedKeys() {}

    /** Returns the key of a copy. */
    public static Key key(Key original) {
        return PREFIX.concat(original);
    }

    /** Returns the puts that keep the copies of earlier restores. */
    public static List<Operation> carry(ReadView present, Instant now) {
        return RestoreMark.read(present).at().plus(CARRIED_FOR).isBefore(now)
                ? List.of()
                : present.read(KeyRange.prefix(PREFIX), Integer.MAX_VALUE).keys().stream()
                        .<Operation>map(copy -> new PutKey(copy.key(), copy.value())).toList();
    }

    /** Returns the puts that copy the keys of a range that were written after a backup. */
    public static List<Operation> copy(ReadView present, KeyRange range, Revision taken) {
        return present.read(range, Integer.MAX_VALUE).keys().stream()
                .filter(stored -> stored.modified().value() > taken.value())
                .<Operation>map(stored -> new PutKey(key(stored.key()), stored.value())).toList();
    }

    /** Returns a copy under its original key. */
    public static Optional<KeyValue> find(ReadView view, Key original) {
        return view.find(key(original)).map(copy -> new KeyValue(original, copy.value(), copy.created(),
                copy.modified(), copy.version(), copy.lease()));
    }
}
