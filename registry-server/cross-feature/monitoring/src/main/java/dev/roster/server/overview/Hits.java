package dev.roster.server.overview;

import dev.roster.server.argument.NamespaceName;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
/**
 * The search hits of one kind: counts all, and keeps one page. Not thread-safe.
 *
 * @param <T> what is found
 */
public final class Hits<T> {
    private final long begin;
    private final long end;
    private final List<T> page = new ArrayList<>();
    private final Map<NamespaceName, Integer> counts = new HashMap<>();
    private long total;

    Hits(int offset, int limit) {
        this.begin = offset;
        this.end = (long) offset + limit;
    }

    /** Returns the requested page. */
    public List<T> page() {
        return List.copyOf(page);
    }

    /** Returns how many there are in a namespace, on all pages. */
    public int count(NamespaceName namespace) {
        return counts.getOrDefault(namespace, 0);
    }

    Set<NamespaceName> namespaces() {
        return counts.keySet();
    }

    void add(NamespaceName namespace, T hit) {
        add(namespace, 1, () -> Stream.of(hit));
    }

    /** Counts hits, and fetches them only if one is on the page. */
    void add(NamespaceName namespace, int count, Supplier<Stream<T>> hits) {
        long first = Math.max(total, begin);
        long wanted = Math.min(total + count, end) - first;
        if (wanted > 0) {
            hits.get().skip(first - total).limit(wanted).forEach(page::add);
        }
        if (count > 0) {
            counts.merge(namespace, count, Integer::sum);
        }
        total += count;
    }
}
