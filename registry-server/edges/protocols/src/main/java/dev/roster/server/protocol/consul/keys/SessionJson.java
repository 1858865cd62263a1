package dev.roster.server.protocol.consul.keys;

import dev.roster.server.kv.consul.Session;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.port.Response;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import tools.jackson.core.JsonGenerator;

/** The JSON form of Consul's sessions, in requests and responses. */
final class SessionJson {

    private static final Duration DEFAULT_LOCK_DELAY = Duration.ofSeconds(15);
    private static final Duration MIN_TTL = Duration.ofSeconds(10);
    /** Limit (Consul): TTL of a session; the minimum is 10 s. */
    private static final Duration MAX_TTL = Duration.ofDays(1);

    /** A lock delay of fewer nanoseconds is meant as seconds. */
    private static final long MIN_NANOS = 1000;

    /** Consul waits for twice the TTL, and there are clients that renew only once in a TTL. */
    private static final int TTL_FACTOR = 2;

    private SessionJson() {}

    /** @param node of the client, unless it names another */
    static Session.Terms read(Fields body, String node) {
        List<String> nodeChecks = (body.has("Checks") || body.has("NodeChecks"))
                ? Stream.concat(body.texts("NodeChecks").stream(), body.texts("Checks").stream()).distinct().toList()
                : List.of(Session.Terms.AGENT_CHECK);
        return new Session.Terms(body.text("Name"), body.text("Node").isEmpty() ? node : body.text("Node"),
                behavior(body.text("Behavior")), lockDelay(body), body.text("TTL"), nodeChecks,
                body.objects("ServiceChecks").stream().map(check -> check.text("ID")).toList());
    }

    private static Session.Behavior behavior(String text) {
        return switch (text) {
            case "", "release" -> Session.Behavior.RELEASE;
            case "delete" -> Session.Behavior.DELETE;
            default -> throw ConsulError.invalid("Behavior setting", text, "release or delete");
        };
    }

    private static Duration lockDelay(Fields body) {
        long nanos = body.duration("LockDelay").orElse(DEFAULT_LOCK_DELAY).toNanos();
        if (nanos < 0) {
            throw ConsulError.invalid("LockDelay", body.node("LockDelay").asString(), "0s to 60s");
        }
        return nanos < MIN_NANOS ? Duration.ofSeconds(nanos) : Duration.ofNanos(nanos);
    }

    /** Returns how long a session lives without a renewal. */
    static Duration timeout(Fields body, Duration withoutTtl) {
        Optional<Duration> ttl = body.duration("TTL").filter(given -> !given.isZero());
        if (ttl.filter(given -> given.compareTo(MIN_TTL) < 0 || given.compareTo(MAX_TTL) > 0).isPresent()) {
            throw ConsulError.invalid("Session TTL", body.text("TTL"), "10s to 24h");
        }
        return ttl.map(given -> given.multipliedBy(TTL_FACTOR)).orElse(withoutTtl);
    }

    static Response reply(List<Session> sessions) {
        return BlockingReads.listOf(sessions, SessionJson::write);
    }

    private static void write(JsonGenerator json, Session session) {
        Session.Terms terms = session.terms();
        json.writeStartObject().writeStringProperty("ID", session.id());
        json.writeStringProperty("Name", terms.name()).writeStringProperty("Node", terms.node());
        json.writeNumberProperty("LockDelay", terms.lockDelay().toNanos());
        json.writeStringProperty("Behavior", terms.behavior().name().toLowerCase(Locale.ROOT));
        json.writeStringProperty("TTL", terms.ttl()).writePOJOProperty("NodeChecks", terms.nodeChecks());
        json.writePOJOProperty("ServiceChecks",
                terms.serviceChecks().isEmpty()
                        ? null
                        : terms.serviceChecks().stream().map(id -> Map.of("ID", id)).toList());
        json.writeNumberProperty("CreateIndex", session.created()).writeNumberProperty("ModifyIndex",
                session.created());
        json.writeEndObject();
    }
}
