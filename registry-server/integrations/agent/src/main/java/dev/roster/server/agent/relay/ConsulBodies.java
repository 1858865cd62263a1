package dev.roster.server.agent.relay;

import dev.roster.server.agent.Wire;
import dev.roster.server.agent.relay.ConsulWrite.Kind;
import dev.roster.server.agent.relay.ConsulWriteQueue.Saved;
import java.net.URI;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import tools.jackson.core.JacksonException;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/** Reads as much of a {@link ConsulWrite} as the agent needs without a server. */
final class ConsulBodies {
    private static final int MAX_KEPT_REPORT = 1024;
    private static final Pattern ENABLE = Pattern.compile("[?&]enable=[01tTfF]");
    private static final Pattern ENABLED = Pattern.compile("[?&]enable=[1tT]");
    private static final Pattern TIME = Pattern.compile("(\\d{1,19}(?:\\.\\d{0,19})?|\\.\\d{1,19})(ms|s|m|h)");
    private static final Map<String, Integer> MILLIS = Map.of("ms", 1, "s", 1000, "m", 60_000, "h", 3_600_000);

    private ConsulBodies() {}

    /** Rejects common mistakes that every server would reject. */
    static void validate(ConsulWrite write) throws RelayError {
        if (write.kind() == Kind.MAINTENANCE && !ENABLE.matcher(write.target()).find()) {
            throw new RelayError(RelayError.Kind.MALFORMED, "Missing value for enable: expected true or false");
        }
        for (JsonNode check : checks(write).values()) {
            if (hasAny(check, "args", "scriptargs", "script")) {
                throw new RelayError(RelayError.Kind.MALFORMED, "Scripts are disabled on this agent; have the script"
                        + " report to a TTL check, or define it as a command in a file of roster.agent.services");
            }
            if (hasAny(check, "http", "tcp", "grpc") && !hasAny(check, "interval", "ttl")) {
                throw new RelayError(RelayError.Kind.MALFORMED,
                        "Invalid check: Interval must be > 0 for HTTP, TCP and GRPC checks");
            }
        }
    }

    /** Returns the checks that a write defines, by ID. */
    @SuppressWarnings("MixedMutabilityReturnType")
    static Map<String, JsonNode> checks(ConsulWrite write) {
        if (write.kind() != Kind.REGISTRATION) {
            return Map.of();
        }
        JsonNode body = body(write);
        if (!write.check().isEmpty()) {
            return Map.of(write.check(), body);
        }
        List<JsonNode> given = Stream.concat(Stream.of(field(body, "check")), field(body, "checks").valueStream())
                .filter(check -> ttlMillis(check) > 0
                        || hasAny(check, "http", "tcp", "grpc", "udp", "h2ping", "osservice",
                                "aliasservice", "aliasnode", "args", "scriptargs", "script"))
                .toList();
        Map<String, JsonNode> checks = new LinkedHashMap<>();
        for (int i = 0; i < given.size(); i++) {
            JsonNode check = given.get(i);
            checks.put(Stream.of("checkid", "id").map(name -> text(check, name)).filter(id -> !id.isEmpty())
                    .findFirst().orElse("service:" + write.service() + (given.size() > 1 ? ":" + (i + 1) : "")), check);
        }
        return checks;
    }

    /** Returns the write that registers one of a service's {@link #checks}. */
    static ConsulWrite onItsOwn(ConsulWrite service, String id, JsonNode check) {
        String name = text(check, "name");
        var body = Wire.JSON.createObjectNode().put("ID", id).put("ServiceID", service.service())
                .put("Name", name.isEmpty() ? "Service '" + name(service) + "' check" : name);
        check.propertyStream().filter(field -> !ConsulWrite.ID_FIELDS.contains(ConsulWrite.fold(field.getKey())))
                .forEach(field -> body.set(field.getKey(), field.getValue()));
        return new ConsulWrite(Kind.REGISTRATION, service.service(), id, "/v1/agent/check/register", body.toString());
    }

    /** Returns the TTL checks that remain after the writes, with their TTL in milliseconds. */
    static Map<String, Long> ttls(List<Saved> writes) {
        Map<String, Long> ttls = new LinkedHashMap<>();
        for (Saved saved : writes) {
            checks(saved.write()).forEach((id, check) -> ttls.put(id, ttlMillis(check)));
            if (saved.write().kind() == Kind.DEREGISTRATION) {
                ttls.remove(saved.write().check());
            }
        }
        ttls.values().removeIf(ttl -> ttl <= 0);
        return ttls;
    }

    private static long ttlMillis(JsonNode check) {
        JsonNode ttl = field(check, "ttl");
        return ttl.isNumber()
                ? ttl.asLong(0) / 1_000_000
                : (long) TIME.matcher(text(check, "ttl")).results()
                        .mapToDouble(part -> Double.parseDouble(part.group(1)) * MILLIS.getOrDefault(part.group(2), 0))
                        .sum();
    }

    static String name(ConsulWrite registration) {
        return text(body(registration), "name");
    }

    static boolean enables(ConsulWrite maintenance) {
        return ENABLED.matcher(maintenance.target()).find();
    }

    static String status(ConsulWrite report) {
        String verb = report.target().split("/", -1)[4];
        return switch (verb.equals("update") ? text(body(report), "status").toLowerCase(Locale.ROOT) : verb) {
            case "pass", "passing" -> "passing";
            case "warn", "warning" -> "warning";
            default -> "critical";
        };
    }

    /** Returns a report without its output if that is long. */
    static ConsulWrite shortened(ConsulWrite report) {
        return report.size() <= MAX_KEPT_REPORT
                ? report
                : new ConsulWrite(Kind.REPORT, "", report.check(),
                        URI.create(report.target()).getRawPath(), "{\"Status\":\"" + status(report) + "\"}");
    }

    private static JsonNode body(ConsulWrite write) {
        try {
            return Wire.JSON.readTree(write.body());
        } catch (JacksonException e) {
            return MissingNode.getInstance();
        }
    }

    private static boolean hasAny(JsonNode object, String... names) {
        return Stream.of(names).anyMatch(name -> field(object, name).isNumber() || !field(object, name).isEmpty()
                || !text(object, name).isEmpty());
    }

    private static String text(JsonNode object, String name) {
        JsonNode value = field(object, name);
        return value.isString() ? value.stringValue() : "";
    }

    private static JsonNode field(JsonNode object, String name) {
        return object.propertyStream().filter(field -> ConsulWrite.fold(field.getKey()).equals(name))
                .map(Map.Entry::getValue).findFirst().orElse(MissingNode.getInstance());
    }
}
