package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/**
 * Netflix's own client follows random changes by deltas. It fetches everything when its hash differs from that of a delta, so a poll
 * of one call shows that they were equal. Its copy is compared with a model too, since the hash only counts. The system properties
 * {@code eureka.changes} and {@code eureka.seed} choose the run.
 */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("long")
class EurekaDeltaIT {

    private static final int CHANGES = Integer.getInteger("eureka.changes", 200);
    private static final long SEED = Long.getLong("eureka.seed", System.nanoTime());
    private static final String ANCHOR = "DELTA-ANCHOR/a UP 7001";

    private final Random random = new Random(SEED);
    private final Map<String, Expected> model = new HashMap<>();
    private final SharedRoster roster;
    private final EurekaCalls api;
    private final EurekaCalls eureka;

    private record Expected(boolean ofEureka, String status, int port, boolean drained) {}

    EurekaDeltaIT(SharedRoster roster) {
        this.roster = roster;
        this.api = EurekaCalls.api(roster);
        this.eureka = EurekaCalls.ofNewUser(roster, "delta");
    }

    @Test
    void theClientNeedsNoFullFetchUntilItIsToldTo(@TempDir Path directory) throws IOException {
        // A client whose copy is empty asks for no delta.
        eureka.change("POST", "apps/DELTA-ANCHOR", EurekaCalls.instance("delta-anchor", "a", ""));
        try (SpringProcess client = startPoller(directory, eureka)) {
            client.awaitReady();
            int polls = 0;
            for (int change = 1; change <= CHANGES; change++) {
                change("delta-" + random.nextInt(12), "i" + random.nextInt(3));
                if (random.nextInt(4) == 0 || change == CHANGES) {
                    assertThat(poll(client)).as("change %d of seed %d", change, SEED)
                            .containsExactlyInAnyOrderElementsOf(expected());
                    polls++;
                }
            }
            System.out.printf("%d changes of seed %d: hash and copy were right after each of %d deltas%n", CHANGES,
                    SEED, polls);

            EurekaCalls.grant(roster, eureka.user(), "delta-anchor");
            Awaitility.await("the gate knows a caller's rights for a moment").atMost(Duration.ofMinutes(1))
                    .untilAsserted(() -> assertThat(poll(client)).containsExactly("delta 403, all 200", ANCHOR));
        }
    }

    static SpringProcess startPoller(Path directory, EurekaCalls eureka) throws IOException {
        return SpringProcess.start(Path.of("spring-cloud/EurekaPoller.java"), "EurekaPoller",
                SpringProcess.jars("spring-cloud/clients/clients-4.2"), directory,
                List.of("urls=" + eureka.urlWithPassword()));
    }

    static List<String> poll(SpringProcess client) throws IOException {
        try (InputStream in = client.address().resolve("/").toURL().openStream()) {
            return new String(in.readAllBytes(), UTF_8).lines().toList();
        }
    }

    private List<String> expected() {
        List<String> lines = new ArrayList<>(List.of("delta 200", ANCHOR));
        model.forEach(
                (name, is) -> lines.add(name + " " + (is.drained ? "OUT_OF_SERVICE" : is.status) + " " + is.port));
        return lines;
    }

    private void change(String service, String id) {
        String name = service.toUpperCase(Locale.ROOT) + "/" + id;
        Expected was = model.get(name);
        if (was == null) {
            model.put(name, register(service, id));
        } else if (random.nextInt(3) == 0) {
            if (was.drained) {
                // It would return with the next instance of this name.
                api.change("DELETE", inApi(service, id) + "/override", "");
            }
            eureka.change("DELETE", "apps/" + name, "");
            model.remove(name);
        } else if (was.ofEureka && random.nextBoolean()) {
            // It never turns from DOWN to UP or back, which would count as flapping.
            String status = Set.of("UP", "DOWN", "UNKNOWN").contains(was.status)
                    ? any("STARTING", "OUT_OF_SERVICE")
                    : any("UP", "DOWN", "UNKNOWN");
            eureka.change("PUT", "apps/" + name + "/status?value=" + status, "");
            model.put(name, new Expected(true, status, was.port, was.drained));
        } else {
            api.change(was.drained ? "DELETE" : "PUT", inApi(service, id) + "/override",
                    was.drained ? "" : "{'status': 'draining'}");
            model.put(name, new Expected(was.ofEureka, was.status, was.port, !was.drained));
        }
    }

    private Expected register(String service, String id) {
        Expected is = new Expected(random.nextBoolean(), any("UP", "UP", "STARTING", "DOWN"), random.nextInt(1, 65_536),
                false);
        if (is.ofEureka) {
            eureka.change("POST", "apps/" + service, EurekaCalls.instance(service, id,
                    ", 'status': '%s', 'port': {'$': %d}".formatted(is.status, is.port)));
        } else {
            api.change("PUT", inApi(service, id), "{'host': 'localhost', 'ttl': 'PT1H', 'status': '%s', 'port': %d}"
                    .formatted(is.status.toLowerCase(Locale.ROOT), is.port));
        }
        return is;
    }

    private static String inApi(String service, String id) {
        return "namespaces/default/services/" + service + "/instances/" + id;
    }

    private String any(String... choices) {
        return choices[random.nextInt(choices.length)];
    }
}
