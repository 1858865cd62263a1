package dev.roster.server.rollout.analysis;

import dev.roster.server.config.ItemKey;
import dev.roster.server.rollout.analysis.RequestSpan.Cut;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What each instance of a service has served, in a few spans that are cut at its start, at each change, shortly after that,
 * and where failures begin and end. Not thread-safe.
 */
final class InstanceSpans {
    /** Limit (Canaries): Instances of a service by whose requests the cause of its failures is sought. */
    static final int MAX_INSTANCES = 24;

    private static final int MAX_SPANS = 12;
    private static final Duration REFRESH = Duration.ofMillis(1500);
    private static final Duration KEPT = Duration.ofMinutes(10);
    private static final Duration SILENT = Duration.ofSeconds(30);

    private final Map<String, List<RequestSpan>> instances = new HashMap<>();

    /** @param onset since when the service fails, so that the spans from just before that must stay; else null */
    void add(String instance, RequestSpan report, @Nullable Instant onset) {
        if (!instances.containsKey(instance) && !makeRoom(report)) {
            return;
        }
        List<RequestSpan> spans = instances.computeIfAbsent(instance, _ -> new ArrayList<>(2));
        RequestSpan last = spans.isEmpty() ? null : spans.getLast();
        boolean changed = last != null && !last.items().equals(report.items());
        if (last != null && spans.size() > 1 && report.fails() && report.cut() == Cut.OTHER && last.cut() == Cut.OTHER
                && !last.fails() && !last.isSound() && spans.get(spans.size() - 2).fails()
                && spans.get(spans.size() - 2).runsSameAs(report)) {
            // The failures had only paused.
            spans.removeLast();
            spans.add(spans.removeLast().plus(last).plus(report));
        } else if (last == null || !last.runsSameAs(report) || report.cut() == Cut.START
                || (report.calls() > 0 && last.calls() > 0 && report.fails() != last.fails())
                || (last.cut() == Cut.CHANGE && report.from().isAfter(last.from().plus(REFRESH)))) {
            spans.add(report.as(changed && report.cut() != Cut.START ? Cut.CHANGE : report.cut(), shared(report)));
        } else if (report.calls() > 0 || !last.fails()) {
            // Failures end with the last one, although an instance that gets no more requests goes on reporting.
            spans.set(spans.size() - 1, last.plus(report));
        }
        if (spans.size() > MAX_SPANS) {
            spans.remove(onset != null && spans.get(MAX_SPANS / 2).from().isAfter(onset) ? MAX_SPANS - 1 : 0);
        }
    }

    /** In a large service, a silent instance gives way, and so do up to half of the healthy ones for those with failures. */
    private boolean makeRoom(RequestSpan report) {
        if (instances.size() >= MAX_INSTANCES) {
            List<String> healthy = instances.keySet().stream().filter(id -> last(id).errors() == 0).toList();
            instances.keySet().stream().filter(id -> last(id).to().plus(SILENT).isBefore(report.to())).findAny()
                    .or(() -> healthy.stream().findAny()
                            .filter(_ -> report.errors() > 0 && healthy.size() > MAX_INSTANCES / 2))
                    .ifPresent(instances::remove);
        }
        return instances.size() < MAX_INSTANCES;
    }

    private RequestSpan last(String instance) {
        return Objects.requireNonNull(instances.get(instance)).getLast();
    }

    private Map<ItemKey, Long> shared(RequestSpan report) {
        return instances.values().stream().flatMap(List::stream).map(RequestSpan::items).filter(report.items()::equals)
                .findAny().orElse(report.items());
    }

    Map<String, List<RequestSpan>> copy() {
        return instances.entrySet().stream()
                .collect(Collectors.toMap(Map.Entry::getKey, one -> List.copyOf(one.getValue())));
    }

    /** Forgets the instances that have gone, and the past of the others unless the service fails. */
    void expire(Instant now, boolean failing) {
        instances.values().forEach(spans -> spans.removeIf(
                span -> span.to().plus(KEPT).isBefore(now) && (!failing || spans.getLast().equals(span))));
        instances.values().removeIf(List::isEmpty);
    }

    long memoryBytes() {
        Set<Map<ItemKey, Long>> items = Collections.newSetFromMap(new IdentityHashMap<>());
        instances.values().forEach(spans -> spans.forEach(span -> items.add(span.items())));
        return instances.entrySet().stream()
                .mapToLong(one -> 100 + one.getKey().length() + 130L * one.getValue().size())
                .sum() + items.stream().mapToLong(one -> 40 + 160L * one.size()).sum();
    }

    void write(ValueWriter writer) {
        writer.count(instances.size());
        instances.forEach((id, spans) -> {
            writer.text(id).count(spans.size());
            spans.forEach(span -> span.write(writer));
        });
    }

    /** Takes the instances whose past another member knows better. */
    void merge(ValueReader reader, boolean hasRoom) {
        for (int left = reader.count("instances"); left > 0; left--) {
            String id = reader.text("instance");
            List<RequestSpan> spans = new ArrayList<>(Traffic.list(reader, () -> RequestSpan.read(reader)));
            if (hasRoom && (instances.containsKey(id) || instances.size() < MAX_INSTANCES)) {
                instances.merge(id, spans, BinaryOperator.minBy(Comparator.comparing(all -> all.getFirst().from())));
            }
        }
    }
}
