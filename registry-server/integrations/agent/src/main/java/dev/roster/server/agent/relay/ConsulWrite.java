package dev.roster.server.agent.relay;

import dev.roster.server.agent.Wire;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;
import tools.jackson.core.JsonParser;
import tools.jackson.core.JsonToken;

/**
 * A write that Consul's agent accepts without its servers. Only the IDs are read here; a server validates the rest. It
 * is saved as JSON, so it has no credentials, and fields may only be added.
 *
 * @param service the ID of the service, empty if the request names none
 * @param check the ID of the check, empty unless the request is about one
 * @param target path and query
 */
record ConsulWrite(Kind kind, String service, String check, String target, String body) {

    private static final Pattern PATH = Pattern.compile("/v1/agent/(?:(?:service|check)/register|maintenance"
            + "|(?:service/(?:deregister|maintenance)|check/(?:deregister|pass|warn|fail|update))/.+)");

    static final Set<String> ID_FIELDS = Set.of("id", "name", "checkid", "serviceid");

    private static final Pattern REPLACES = Pattern.compile("[?&]replace-existing-checks(?!=[0fF])");

    enum Kind {
        REGISTRATION, DEREGISTRATION, MAINTENANCE, REPORT
    }

    static boolean isOne(Exchange exchange) {
        return exchange.method().equals("PUT") && PATH.matcher(exchange.path()).matches();
    }

    /** Reads a request for which {@link #isOne} holds; empty for a registration without JSON that names it. */
    static Optional<ConsulWrite> read(String target, byte[] bytes) {
        String[] path = URI.create(target).getPath().substring("/v1/agent/".length()).split("/", 3);
        String body = new String(bytes, StandardCharsets.UTF_8);
        if (path.length == 1) {
            return Optional.of(new ConsulWrite(Kind.MAINTENANCE, "", "", target, body));
        }
        Kind kind = switch (path[1]) {
            case "register" -> Kind.REGISTRATION;
            case "deregister" -> Kind.DEREGISTRATION;
            case "maintenance" -> Kind.MAINTENANCE;
            default -> Kind.REPORT;
        };
        Map<String, String> ids = kind == Kind.REGISTRATION ? ids(bytes) : Map.of("id", path[2]);
        return Optional.ofNullable(ids.getOrDefault("id", ids.get("name"))).map(id -> path[0].equals("service")
                ? new ConsulWrite(kind, id, "", target, body)
                : new ConsulWrite(kind, ids.getOrDefault("serviceid", ""), ids.getOrDefault("checkid", id), target,
                        body));
    }

    /** Consul ignores case and underscores in names. */
    static String fold(String name) {
        return name.replace("_", "").toLowerCase(Locale.ROOT);
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static Map<String, String> ids(byte[] body) {
        Map<String, String> ids = new HashMap<>();
        try (JsonParser json = Wire.JSON.createParser(body)) {
            json.nextToken();
            for (String name = json.nextName(); name != null; name = json.nextName()) {
                String folded = fold(name);
                if (json.nextToken() == JsonToken.VALUE_STRING && ID_FIELDS.contains(folded)
                        && !json.getString().isEmpty()) {
                    ids.put(folded, json.getString());
                }
                json.skipChildren();
            }
            return ids;
        } catch (JacksonException e) {
            return Map.of();
        }
    }

    /** Returns whether an earlier write has no effect once this one is applied. */
    boolean supersedes(ConsulWrite earlier) {
        return switch (kind) {
            // It keeps the checks of earlier registrations, and the writes between them need those.
            case REGISTRATION -> false;
            case DEREGISTRATION -> check.isEmpty() ? service.equals(earlier.service) : check.equals(earlier.check);
            case MAINTENANCE, REPORT -> kind == earlier.kind && sharesSubject(earlier);
        };
    }

    /** Returns whether an earlier write must not be applied after this one. */
    boolean overrides(ConsulWrite earlier) {
        return supersedes(earlier) || (kind == Kind.REGISTRATION && earlier.kind != Kind.MAINTENANCE
                && sharesSubject(earlier));
    }

    /** Returns whether this write may change what a registration has defined. */
    boolean affects(ConsulWrite registration) {
        return kind != Kind.REPORT && (service.isEmpty() || service.equals(registration.service));
    }

    boolean replacesChecks() {
        return REPLACES.matcher(target).find();
    }

    /** Returns a registration that also removes other checks, which no agent would run. */
    ConsulWrite replacingChecks() {
        return kind != Kind.REGISTRATION
                ? this
                : new ConsulWrite(kind, service, check, URI.create(target).getRawPath() + "?replace-existing-checks",
                        body);
    }

    /** Returns the end of maintenance that this deregistration of a service implies. */
    ConsulWrite endingMaintenance() {
        return new ConsulWrite(Kind.MAINTENANCE, service, "",
                URI.create(target).getRawPath().replaceFirst("/deregister/", "/maintenance/") + "?enable=false", "");
    }

    /** Returns whether this registration of a service may have a check with the ID. */
    boolean mayDefineCheck(String id) {
        return id.matches(Pattern.quote("service:" + service) + "(:\\d)?") || body.contains('"' + id + '"');
    }

    private boolean sharesSubject(ConsulWrite other) {
        return check.equals(other.check) && (!check.isEmpty() || service.equals(other.service));
    }

    int size() {
        return target.length() + body.length();
    }

    /** Omits the body, which may have a check's secret header. */
    @Override
    public String toString() {
        return kind.name().toLowerCase(Locale.ROOT) + " of the "
                + (!check.isEmpty() ? "check " + check : service.isEmpty() ? "node" : "service " + service);
    }
}
