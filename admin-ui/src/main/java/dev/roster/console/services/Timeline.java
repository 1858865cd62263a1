package dev.roster.console.services;

import dev.roster.api.registry.InstanceChange;
import dev.roster.api.registry.ServiceHistory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;

/**
 * What happened to instances, the newest first. The same thing that happened to several within a minute is one event.
 *
 * @param since no change after this time is missing
 */
record Timeline(Instant since, List<Event> events) {
    private static final Duration TOGETHER = Duration.ofMinutes(1);
    private static final int MAX_IDS = 4;
    private static final int RECENT_EVENTS = 8;

    /**
     * What happened, and to whom.
     *
     * @param change the last of the changes
     */
    record Event(InstanceChange change, List<String> ids) {
        public String named() {
            return String.join(", ", ids.subList(0, ids.size() - more()));
        }

        public int more() {
            return Math.max(0, ids.size() - MAX_IDS);
        }

        public String mark() {
            return InstanceRow.mark(change.status());
        }

        private boolean takes(InstanceChange other) {
            return other.kind() == change.kind() && other.cause() == change.cause() && other.status() == change.status()
                    && other.source() == change.source()
                    && other.weight() == change.weight() && Objects.equals(other.version(), change.version())
                    && Objects.equals(other.check(), change.check()) && other.detail().equals(change.detail())
                    && Objects.equals(other.by(), change.by()) && other.at().isAfter(change.at().minus(TOGETHER));
        }
    }

    static Timeline of(ServiceHistory history, Predicate<InstanceChange> wanted) {
        List<Event> events = new ArrayList<>();
        history.changes().stream().filter(wanted).forEach(change -> {
            if (events.isEmpty() || !events.getLast().takes(change)) {
                events.add(new Event(change, new ArrayList<>()));
            }
            events.getLast().ids.addFirst(change.id());
        });
        return new Timeline(history.since(), events);
    }

    public List<Event> recent() {
        return events.stream().limit(RECENT_EVENTS).toList();
    }

    public List<Event> earlier() {
        return events.stream().skip(RECENT_EVENTS).toList();
    }
}
