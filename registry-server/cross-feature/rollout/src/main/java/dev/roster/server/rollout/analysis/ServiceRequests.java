package dev.roster.server.rollout.analysis;

import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A day of one service's requests, with the items and services that it has used. Not thread-safe. */
final class ServiceRequests {
    /** Limit (Canaries): Items and called services that are remembered for the activity of an application. */
    static final int MAX_USES = 100;

    private static final long KEPT = Duration.ofDays(1).toMillis();
    private static final int FIXED_BYTES = 4000;
    private static final int BYTES_PER_USE = 150;
    private static final int BYTES_PER_CALLED = 300;

    final RequestSeries day = new RequestSeries(Duration.ofMinutes(10), 144);
    final RequestSeries hour = new RequestSeries(Duration.ofMinutes(1), 60);
    private final ErrorWindow served = new ErrorWindow();
    private final ErrorWindow called = new ErrorWindow();
    private final InstanceSpans instances = new InstanceSpans();
    private final Map<String, ErrorWindow> calls = new HashMap<>();
    private final Map<String, Long> lastUses = new HashMap<>();
    private long lastReport;

    /** @param hasRoom whether it may take more memory */
    void add(RequestBatch batch, long now, boolean hasRoom) {
        lastReport = now;
        day.add(now, batch.served, batch.called);
        hour.add(now, batch.served, batch.called);
        served.add(now, batch.served, batch.servedOnset);
        if (hasRoom) {
            Instant onset = served.rate(now).map(ErrorRate::onset).orElse(null);
            batch.instances.forEach(one -> instances.add(one.getKey(), one.getValue(), onset));
        }
        batch.calls.forEach((name, counts) -> {
            if (calls.containsKey(name) || (hasRoom && calls.size() < MAX_USES)) {
                calls.computeIfAbsent(name, _ -> new ErrorWindow()).add(now, counts,
                        Onset.of(counts, Instant.ofEpochMilli(now)));
            }
        });
        called.add(now, batch.called, batch.calledOnset);
        batch.uses.forEach(name -> use(name, now, hasRoom));
    }

    private void use(String name, long at, boolean hasRoom) {
        if (lastUses.containsKey(name) || (hasRoom && lastUses.size() < MAX_USES)) {
            lastUses.merge(name, at, Math::max);
        }
    }

    private boolean isFailing(long now) {
        return served.rate(now).filter(ErrorRate::isFailing).isPresent();
    }

    RecentRequests recent(long now) {
        Map<ServiceName, ErrorRate> rates = new HashMap<>();
        calls.forEach((name, window) -> window.rate(now).ifPresent(rate -> rates.put(new ServiceName(name), rate)));
        return new RecentRequests(served.rate(now).orElse(null), instances.copy(), rates);
    }

    Optional<ErrorRate> callsTo(ServiceName service, long now) {
        return Optional.ofNullable(calls.get(service.value())).flatMap(window -> window.rate(now));
    }

    Optional<ErrorRate> ownRate(long now) {
        return served.rate(now);
    }

    boolean hasRecoveredSince(long time) {
        return served.hasRecoveredSince(time);
    }

    long lastReport() {
        return lastReport;
    }

    List<String> uses() {
        return List.copyOf(lastUses.keySet());
    }

    /** Returns its instances' own rate, unless only its callers see it fail, or report at all. */
    Optional<ErrorRate> rate(long now) {
        Optional<ErrorRate> own = served.rate(now);
        Optional<ErrorRate> ofCallers = called.rate(now);
        return own.filter(ErrorRate::isFailing)
                .or(() -> ofCallers.filter(ErrorRate::isFailing)).or(() -> own).or(() -> ofCallers);
    }

    /** Forgets old uses, and returns whether nothing is left. */
    boolean expire(long now) {
        lastUses.values().removeIf(at -> now - at > KEPT);
        instances.expire(Instant.ofEpochMilli(now), isFailing(now));
        calls.values().removeIf(window -> window.rate(now).isEmpty());
        return now - lastReport > KEPT;
    }

    long memoryBytes() {
        return FIXED_BYTES + instances.memoryBytes() + (long) BYTES_PER_CALLED * calls.size()
                + lastUses.keySet().stream().mapToLong(name -> BYTES_PER_USE + 2L * name.length()).sum();
    }

    void write(ValueWriter writer) {
        day.write(writer);
        hour.write(writer);
        served.write(writer);
        called.write(writer);
        instances.write(writer);
        writer.number(lastReport).count(lastUses.size());
        lastUses.forEach((name, at) -> writer.text(name).number(at));
    }

    /** Adds what another member knows. Doing so twice changes nothing. */
    void merge(ValueReader reader, long now, boolean hasRoom) {
        day.merge(reader, now);
        hour.merge(reader, now);
        served.merge(reader, now);
        called.merge(reader, now);
        instances.merge(reader, hasRoom);
        lastReport = Math.max(lastReport, reader.number("lastReport"));
        for (int left = reader.count("uses"); left > 0; left--) {
            use(reader.text("name"), reader.number("at"), hasRoom);
        }
    }
}
