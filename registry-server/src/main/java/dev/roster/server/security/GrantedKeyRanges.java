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

/** The keys on which somebody has a role. Ranges that touch are joined, so a range is covered only if a single one holds it. Immutable. */
final class GrantedKeyRanges {

    static final GrantedKeyRanges NONE = new GrantedKeyRanges(List.of());

    /** Of the ends of ranges, where null is after every key. */
    private static final Comparator<@Nullable Key> ENDS = Comparator.nullsLast(Comparator.<Key>naturalOrder());

    private final NavigableMap<Key, KeyRange> byFirstKey = new TreeMap<>();

    GrantedKeyRanges(Collection<KeyRange> ranges) {
        KeyRange last = null;
        for (KeyRange next : ranges.stream().sorted(Comparator.comparing(KeyRange::from)).toList()) {
            last = last != null && ENDS.compare(next.from(), last.to()) <= 0 ? last.extendedTo(next.to()) : next;
            byFirstKey.put(last.from(), last);
        }
    }

    /** Tells whether it has all keys of a range. One that ends before it begins counts as its first key. */
    boolean covers(KeyRange range) {
        Map.Entry<Key, KeyRange> before = byFirstKey.floorEntry(range.from());
        return before != null && before.getValue().contains(range.from())
                && ENDS.compare(range.to(), before.getValue().to()) <= 0;
    }

    /** Returns the parts of a range that it has, in order. */
    List<KeyRange> within(KeyRange range) {
        return byFirstKey.values().stream()
                .map(own -> new KeyRange(own.from().compareTo(range.from()) > 0 ? own.from() : range.from(),
                        ENDS.compare(own.to(), range.to()) < 0 ? own.to() : range.to()))
                .filter(part -> part.contains(part.from())).toList();
    }
}
