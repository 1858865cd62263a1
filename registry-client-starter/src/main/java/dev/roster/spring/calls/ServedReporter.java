package dev.roster.spring.calls;

import dev.roster.api.rollout.RequestReportRequest;
import dev.roster.api.rollout.RequestReportResult;
import dev.roster.client.RosterRejectedException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Reports the served requests as often as the server asks, and at once when items change or failures rise. A report that
 * fails is dropped, because a late one would count for the wrong time. Call {@link #tick} once a second, from one thread.
 */
final class ServedReporter {
    private static final int DEFAULT_TICKS = 10;
    private static final int MAX_TICKS = 60;
    private static final int TICKS_AFTER_DENIAL = 600;
    private static final int TICKS_OF_ONE_CHANGE = 2;

    /** For so long an instance without requests still reports that its last ones failed: the longest default ejection. */
    private static final int TICKS_OF_SILENCE = 300;

    private static final double RISE = 0.05;
    private static final Logger LOG = LoggerFactory.getLogger(ServedReporter.class);

    private final ServedCounter counter;
    private final Supplier<Identity> identity;
    private final Function<RequestReportRequest, RequestReportResult> server;

    private @Nullable String process;
    private @Nullable Identity self;
    private ServedCounter.Counts pending = ServedCounter.Counts.NONE;
    private final Set<String> changed = new TreeSet<>();
    private long now;
    private long lastChange;
    private long lastTaken;
    private long lastRequest;
    private long pausedUntil;
    private long interval = DEFAULT_TICKS;
    private double lastShare;
    private boolean logged;

    /**
     * What an instance runs.
     *
     * @param items the version of each item, by {@code namespace/item}
     * @param refreshing whether one of those has arrived, and is still being applied
     */
    record Identity(String instance, @Nullable String version, Map<String, Long> items, boolean refreshing) {}

    /** @param process a random id */
    ServedReporter(ServedCounter counter, String process, Supplier<Identity> identity,
            Function<RequestReportRequest, RequestReportResult> server) {
        this.counter = counter;
        this.process = process;
        this.identity = identity;
        this.server = server;
    }

    void tick() {
        now++;
        try {
            report();
        } catch (RosterRejectedException e) {
            LOG.atLevel(logged ? Level.DEBUG : Level.INFO).log(
                    "Roster does not accept reports of served requests, so they count for no rollout: {}",
                    e.getMessage());
            logged = true;
            pausedUntil = now + switch (e.problem().status()) {
                case 403 -> TICKS_AFTER_DENIAL;
                case 429 -> DEFAULT_TICKS;
                default -> MAX_TICKS;
            };
        } catch (RuntimeException e) {
            // Credentials come from the application and may throw anything; the schedule must continue.
            LOG.debug("The served requests were not reported", e);
        }
    }

    private void report() {
        ServedCounter.Counts second = counter.drain();
        Identity arrived = identity.get();
        Identity before = Objects.requireNonNullElse(self, arrived);
        // A refresh can take seconds. Its values may fail requests before it ends, but a success does not prove them.
        Identity current = arrived.refreshing && second.failedShare() <= lastShare + RISE ? before : arrived;
        List<String> names = current.items.keySet().stream().filter(name -> before.items.containsKey(name)
                && !Objects.equals(before.items.get(name), current.items.get(name))).toList();
        Optional<RequestReportRequest> earlier = Optional.empty();
        if (!names.isEmpty()) {
            // The second of the change counts for the new versions, since it may have their first failures.
            earlier = take(before, now - 1);
            if (now - lastChange > TICKS_OF_ONE_CHANGE) {
                changed.clear();
            }
            changed.addAll(names);
            lastChange = now;
        }
        changed.retainAll(current.items.keySet());
        pending = pending.followedBy(second);
        boolean due = self == null || !names.isEmpty() || second.failedShare() > lastShare + RISE
                || now - lastTaken >= interval;
        self = current;
        earlier.ifPresent(this::send);
        if (due) {
            take(current, now).ifPresent(this::send);
        }
    }

    /** Turns the pending counts into a report, if there is anything to report. */
    private Optional<RequestReportRequest> take(Identity of, long until) {
        ServedCounter.Counts counts = pending;
        Duration period = Duration.ofSeconds(until - lastTaken);
        pending = ServedCounter.Counts.NONE;
        lastTaken = until;
        if (!counts.isEmpty()) {
            lastShare = counts.failedShare();
            lastRequest = now;
        }
        boolean mayBeEjected = counts.consecutiveErrors() > 0 && now - lastRequest < TICKS_OF_SILENCE;
        return now < pausedUntil || (counts.isEmpty() && process == null && !mayBeEjected)
                ? Optional.empty()
                : Optional.of(new RequestReportRequest(of.instance, process, of.version, of.items, List.copyOf(changed),
                        period, counts.errors(), counts.clientErrors(), counts.timeouts(), counts.consecutiveErrors(),
                        counts.latencies()));
    }

    private void send(RequestReportRequest report) {
        interval = Math.min(server.apply(report).interval().toSeconds(), MAX_TICKS);
        process = null;
    }
}
