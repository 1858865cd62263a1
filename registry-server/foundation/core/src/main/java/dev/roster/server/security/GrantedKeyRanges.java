package dev.roster.server.security;

import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The key ranges on which a role is granted. Adjacent and overlapping ranges are merged, so a range is covered only if
 * a single one contains it. Immutable.
 */
final class GrantedKeyRanges {

    static final GrantedKeyRanges NONE = new GrantedKeyRanges(List.of());

    /** Orders range ends; null is after every key. */
    private static final Comparator<@Nullable Key> ENDS = Comparator.nullsLast(Comparator.<Key>naturalOrder());

    private final NavigableMap<Key, KeyRange> byFirstKey = new TreeMap<>();

    GrantedKeyRanges(Collection<KeyRange> ranges) {
        KeyRange last = null;
        for (KeyRange next : ranges.stream().sorted(Comparator.comparing(KeyRange::from)).toList()) {
            last = last != null && ENDS.compare(next.from(), last.to()) <= 0 ? last.extendedTo(next.to()) : next;
            byFirstKey.put(last.from(), last);
        }
    }

    /** Returns whether all keys of a range are covered. An inverted range counts as its first key. */
    boolean covers(KeyRange range) {
        Map.Entry<Key, KeyRange> before = byFirstKey.floorEntry(range.from());
        return before != null && before.getValue().contains(range.from())
                && ENDS.compare(range.to(), before.getValue().to()) <= 0;
    }

    /** Returns the covered parts of a range, in order. */
    List<KeyRange> within(KeyRange range) {
        return byFirstKey.values().stream()
                .map(own -> new KeyRange(own.from().compareTo(range.from()) > 0 ? own.from() : range.from(),
                        ENDS.compare(own.to(), range.to()) < 0 ? own.to() : range.to()))
                .filter(part -> part.contains(part.from())).toList();
    }
}
