package dev.roster.server.notification;

import java.time.Instant;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import tools.jackson.databind.json.JsonMapper;

/** Formats events for receivers. */
final class Messages {
    private final String cluster;
    private final @Nullable String console;

    /** @param console the console's URL, including {@code /console}; null for messages without links */
    Messages(String cluster, @Nullable String console) {
        this.cluster = cluster;
        this.console = console;
    }

    String id(Event event) {
        return event.id(cluster);
    }

    /** Returns the message of one event, or the digest of several. */
    Message of(Receiver.Format format, List<Event> events) {
        Event first = events.getFirst();
        if (events.size() == 1) {
            return format == Receiver.Format.JSON
                    ? message(id(first), payload(first))
                    : new Message(id(first), ChatBodies.single(format, line(first)));
        }
        String id = Event.hash(events.stream().map(this::id).collect(Collectors.joining()));
        String summary = summary(events);
        return format == Receiver.Format.JSON
                ? message(id, payload(id, "digest", events.getLast().at(), summary, null,
                        Map.of("events", events.stream().map(this::payload).toList())))
                : new Message(id, ChatBodies.digest(format, summary, events.stream().map(this::line).toList()));
    }

    Message test(Receiver receiver, String by, Instant now) {
        String id = Event.hash(String.join("\n", cluster, "test", receiver.name(), now.toString()));
        String text = by + " tests whether Roster reaches the receiver " + receiver.name() + ".";
        return receiver.format() == Receiver.Format.JSON
                ? message(id, payload(id, "test", now, text, console, Map.of("by", by)))
                : new Message(id, ChatBodies.single(receiver.format(), new ChatBodies.Line(text, console)));
    }

    private static String summary(List<Event> events) {
        Map<EventType, Integer> counts = new EnumMap<>(EventType.class);
        events.forEach(event -> counts.merge(event.type(), 1, Integer::sum));
        return counts.entrySet().stream().map(count -> switch (count.getKey()) {
            case SERVICE_UNHEALTHY -> "services without a healthy instance: ";
            case SERVICE_RECOVERED -> "services that have one again: ";
            case SERVICE_FAILING -> "incidents with failing requests: ";
            case CANARY_ROLLED_BACK -> "canaries that were rolled back: ";
            case GRAY_RELEASE_ROLLED_BACK -> "gray releases that went back: ";
            case ROLLOUT_PROGRESSED -> "steps of rollouts: ";
            case ROLLOUT_STALLED -> "stalled rollouts: ";
            case CHANGE_REGRESSED -> "changes after which requests failed: ";
            case CONFIG_PUBLISHED -> "publications: ";
            case REVIEW_REQUESTED -> "requests for review: ";
            case EMERGENCY_PUBLISHED -> "changes without review: ";
            case STORE_FILLING, STORE_FULL -> "warnings about space: ";
            case SECRET_ROTATED -> "items with rotated secrets: ";
            case SECRET_FAILING -> "failures of secret stores: ";
            case SECRET_CREDENTIAL_EXPIRING -> "expiring credentials of secret stores: ";
            case SECRET_RECOVERED -> "secret stores that work again: ";
        } + count.getValue()).collect(Collectors.joining(", ", events.size() + " events (", ")."));
    }

    private Map<String, Object> payload(Event event) {
        Map<String, Object> data = new TreeMap<>(event.facts());
        data.put("namespace", event.namespace().value());
        data.put("revision", event.revision());
        return payload(id(event), event.type().label(), event.at(), event.text(), link(event), data);
    }

    private Map<String, Object> payload(String id, String type, Instant at, String text, @Nullable String link,
            Map<String, Object> data) {
        Map<String, Object> payload = new LinkedHashMap<>();
        payload.put("id", id);
        payload.put("type", type);
        payload.put("timestamp", at.toString());
        payload.put("cluster", cluster);
        payload.put("text", text);
        if (link != null) {
            payload.put("link", link);
        }
        payload.put("data", data);
        return payload;
    }

    private @Nullable String link(Event event) {
        return console == null
                ? null
                : console + (event.page().startsWith("/") ? "" : "/ns/" + event.namespace() + '/') + event.page();
    }

    private ChatBodies.Line line(Event event) {
        return new ChatBodies.Line(event.text(), link(event));
    }

    private static Message message(String id, Map<String, Object> payload) {
        return new Message(id, JsonMapper.shared().writeValueAsString(payload));
    }
}
