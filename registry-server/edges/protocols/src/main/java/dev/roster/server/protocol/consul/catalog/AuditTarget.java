package dev.roster.server.protocol.consul.catalog;

import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.Request;
import java.util.HashMap;
import java.util.Map;

/** Extracts the audit target of a change. Rejected calls are audited too, so nothing here throws. */
final class AuditTarget {
    private AuditTarget() {}

    static Map<String, String> ofPath(Request request) {
        return Map.of("id", Wire.cut(request.rest()));
    }

    /** Returns fields of the body; the map gives the field for each name in the log. */
    @SuppressWarnings("MixedMutabilityReturnType")
    static Map<String, String> of(Request request, Map<String, String> fields) {
        try {
            Fields body = request.json();
            Map<String, String> target = new HashMap<>();
            fields.forEach((name, field) -> target.put(name, Wire.cut(body.text(field))));
            target.values().removeIf(String::isEmpty);
            return target;
        } catch (ConsulError _) {
            return Map.of();
        }
    }
}
