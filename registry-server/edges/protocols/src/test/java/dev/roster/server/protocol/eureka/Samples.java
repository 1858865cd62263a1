package dev.roster.server.protocol.eureka;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.time.Instant;
import java.util.Locale;

/** Registrations as clients send them. */
final class Samples {

    private Samples() {}

    /** @param more further fields, each after a comma and with single quotes; they replace those of the same name */
    static String body(String app, String id, String more) {
        return """
                {'instance': {'instanceId': '%s', 'hostName': 'host-1', 'app': '%s', 'ipAddr': '10.0.0.1', 'vipAddress': '%s',
                 'port': {'$': 8080, '@enabled': 'true'}, 'dataCenterInfo': {'name': 'MyOwn'}, 'lastDirtyTimestamp': 100%s}}"""
                .formatted(id, app.toUpperCase(Locale.ROOT), app, more).replace('\'', '"');
    }

    static EurekaInstance instance(String app, String id, String more) {
        return InstanceReader.read(app, JsonDocument.read(body(app, id, more).getBytes(UTF_8)).path("instance"),
                Instant.EPOCH);
    }
}
