package dev.roster.server.rollout.canary;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.rollout.analysis.CallCounts;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;

/** Time series of calls, by service and a label such as the version. Bounded and thread-safe. */
final class CallSeries {
    private final Duration resolution;
    private final int slots;
    private final int maxPerService;
    private final int max;

    private final Map<ServiceKey, Map<String, NavigableMap<Long, CallCounts>>> services = new HashMap<>();
    private final Map<NamespaceName, Integer> sizes = new HashMap<>();
    private final Map<NamespaceName, Long> lastDrops = new HashMap<>();
    private int size;

    /**
     * Creates an empty table.
     *
     * @param slots how many are kept before the current one
     * @param max the number of series; one namespace gets at most half of them
     */
    CallSeries(Duration resolution, int slots, int maxPerService, int max) {
        this.resolution = resolution;
        this.slots = slots;
        this.maxPerService = maxPerService;
        this.max = max;
    }

    /** The calls of one series in one slot, or in several. */
    record Point(String service, String label, long slot, CallCounts counts) {

        void write(ValueWriter writer) {
            counts.write(writer.text(service).text(label).number(slot));
        }

        static Point read(ValueReader reader) {
            return new Point(reader.text("service"), reader.text("label"), reader.number("slot"),
                    CallCounts.read(reader));
        }
    }

    long slot(Instant time) {
        return time.toEpochMilli() / resolution.toMillis();
    }

    synchronized void add(ServiceKey service, String label, Instant now, CallCounts counts) {
        Map<String, NavigableMap<Long, CallCounts>> labels = services.getOrDefault(service, Map.of());
        if (!labels.containsKey(label)) {
            if (labels.size() >= maxPerService || size >= max
                    || sizes.getOrDefault(service.namespace(), 0) >= max / 2) {
                lastDrops.put(service.namespace(), slot(now));
                return;
            }
            size++;
            sizes.merge(service.namespace(), 1, Integer::sum);
        }
        services.computeIfAbsent(service, _ -> new HashMap<>()).computeIfAbsent(label, _ -> new TreeMap<>())
                .merge(slot(now), counts, CallCounts::plus);
    }

    synchronized boolean isComplete(NamespaceName namespace) {
        return !lastDrops.containsKey(namespace);
    }

    synchronized List<Point> points(ServiceKey service) {
        List<Point> points = new ArrayList<>();
        services.getOrDefault(service, Map.of()).forEach((label, series) -> series
                .forEach((slot, counts) -> points.add(new Point(service.name().value(), label, slot, counts))));
        return points;
    }

    /** Returns the sum of each series, without the slot that is still filling. */
    synchronized List<Point> totals(NamespaceName namespace, Instant now) {
        long first = slot(now) - slots;
        List<Point> totals = new ArrayList<>();
        services.forEach((service, labels) -> {
            if (service.namespace().equals(namespace)) {
                labels.forEach((label, series) -> series.subMap(first, slot(now)).values().stream()
                        .reduce(CallCounts::plus)
                        .ifPresent(sum -> totals.add(new Point(service.name().value(), label, first, sum))));
            }
        });
        return totals;
    }

    synchronized void expire(Instant now) {
        long first = slot(now) - slots;
        lastDrops.values().removeIf(slot -> slot < first);
        sizes.clear();
        services.forEach((service, labels) -> {
            labels.values().forEach(series -> series.headMap(first).clear());
            labels.values().removeIf(Map::isEmpty);
            sizes.merge(service.namespace(), labels.size(), Integer::sum);
        });
        services.values().removeIf(Map::isEmpty);
        size = sizes.values().stream().mapToInt(Integer::intValue).sum();
    }
}
