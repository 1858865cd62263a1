package dev.roster.spring.calls;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.client.RosterRejectedException;
import dev.roster.routing.LatencyBuckets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Sums up calls and reports them: every second while calls fail or a called service has a canary, otherwise every ten. A report that
 * fails is dropped, because a late or repeated one would count for the wrong step. Thread-safe.
 */
final class CallReporter {
    static final int TICKS_PER_REPORT = 10;
    static final int TICKS_AFTER_REJECTION = 60;

    private static final Logger LOG = LoggerFactory.getLogger(CallReporter.class);

    private final Map<Version, Counts> pending = new ConcurrentHashMap<>();
    private final Map<String, Integer> withoutInstance = new ConcurrentHashMap<>();
    private final Predicate<String> hasCanary;
    private final Consumer<CallReportRequest> server;

    private volatile boolean failed;
    private int ticks;
    private int pausedTicks;
    private int ticksUntilWithoutInstance;
    private boolean wasUrgent;
    private boolean logged;

    private record Version(String service, @Nullable String version) {}

    /** Changed only under the lock of its map entry. */
    private static final class Counts {
        final int[] latencies = new int[LatencyBuckets.COUNT];
        int usedBuckets;
        int errors;
        int clientErrors;
    }

    CallReporter(Predicate<String> hasCanary, Consumer<CallReportRequest> server) {
        this.hasCanary = hasCanary;
        this.server = server;
    }

    void record(CallTarget target, int status, long nanos) {
        int bucket = LatencyBuckets.of(nanos / 1e6);
        pending.compute(new Version(target.service(), target.version()), (key, known) -> {
            Counts counts = known == null ? new Counts() : known;
            counts.latencies[bucket]++;
            counts.usedBuckets = Math.max(counts.usedBuckets, bucket + 1);
            counts.errors += status >= 500 ? 1 : 0;
            counts.clientErrors += status / 100 == 4 ? 1 : 0;
            return counts;
        });
        if (status >= 500) {
            failed = true;
        }
    }

    /** Counts a call for which no instance could be chosen. */
    void recordWithoutInstance(String service) {
        if (withoutInstance.size() < CallReportRequest.MAX_ENTRIES || withoutInstance.containsKey(service)) {
            withoutInstance.merge(service, 1, Integer::sum);
        }
    }

    /** Call once a second, from one thread. */
    void tick() {
        boolean urgent = failed || pending.keySet().stream().map(Version::service).anyMatch(hasCanary);
        failed = false;
        ticks++;
        if (pausedTicks > 0) {
            pausedTicks--;
            pending.clear();
        } else if (!pending.isEmpty() && (urgent || wasUrgent || ticks >= TICKS_PER_REPORT)) {
            ticks = 0;
            send(drain());
        }
        wasUrgent = urgent;
        if (ticksUntilWithoutInstance > 0) {
            ticksUntilWithoutInstance--;
        }
        if (ticksUntilWithoutInstance == 0 && !withoutInstance.isEmpty()) {
            sendWithoutInstance();
        }
    }

    /** A separate report, so that the first of these calls does not wait for the next regular one. */
    private void sendWithoutInstance() {
        Map<String, Integer> counts = new HashMap<>();
        withoutInstance.keySet().stream().distinct().limit(CallReportRequest.MAX_ENTRIES).toList()
                .forEach(service -> counts.put(service, Objects.requireNonNull(withoutInstance.remove(service))));
        ticksUntilWithoutInstance = 1;
        try {
            server.accept(new CallReportRequest(List.of(), counts));
        } catch (RuntimeException e) {
            LOG.debug("The calls without an instance were not reported", e);
            if (e instanceof RosterRejectedException) {
                ticksUntilWithoutInstance = TICKS_AFTER_REJECTION;
            }
        }
    }

    private CallReportRequest drain() {
        List<CallCountRequest> entries = new ArrayList<>();
        for (Version key : pending.keySet().stream().distinct().limit(CallReportRequest.MAX_ENTRIES).toList()) {
            Counts counts = Objects.requireNonNull(pending.remove(key));
            entries.add(new CallCountRequest(key.service(), key.version(), counts.errors,
                    Arrays.stream(counts.latencies, 0, counts.usedBuckets).boxed().toList(),
                    counts.clientErrors == 0 ? null : counts.clientErrors));
        }
        return new CallReportRequest(entries);
    }

    private void send(CallReportRequest report) {
        try {
            server.accept(report);
        } catch (RosterRejectedException e) {
            LOG.atLevel(logged ? Level.DEBUG : Level.INFO).log(
                    "Roster does not accept call reports, so this application's calls count for no canary: {}",
                    e.getMessage());
            logged = true;
            pausedTicks = TICKS_AFTER_REJECTION;
        } catch (RuntimeException e) {
            LOG.debug("A call report was not sent", e);
        }
    }
}
