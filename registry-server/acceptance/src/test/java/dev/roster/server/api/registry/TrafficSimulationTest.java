package dev.roster.server.api.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.client.Watched;
import dev.roster.server.ServerTest;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.security.AuditContext;
import dev.roster.server.store.Command.RevokeLeases;
import dev.roster.server.store.Key;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.MissingNode;

/**
 * Random restarts, pauses, pod replacements, broker outages, drains and weights against the whole server. While one
 * instance could serve, no caller is left without one, and no decision of an operator is lost or hits another pod.
 * {@code -Droster.seed} repeats a run, and {@code -Droster.steps} makes it longer.
 */
class TrafficSimulationTest extends ServerTest {

    private static final long SEED = Long.getLong("roster.seed", 1);
    private static final String NAME = "simulated-traffic";
    private static final String SERVICE = "/api/v1/namespaces/default/services/" + NAME;

    /** A machine or pod, with what operators have decided about it. */
    private static final class Pod {
        String name = "";
        int port;
        int starts;
        boolean running;
        boolean ill;
        boolean drained;
        /** Whether the drain was set for an earlier process or registration. */
        boolean carried;
        @Nullable
        Double weight;

        String id() {
            return "127.0.0.1:" + port;
        }

        boolean isDecided() {
            return drained || weight != null;
        }
    }

    @Autowired
    private Store store;

    private final Random random = new Random(SEED);
    private final List<Pod> pods = new ArrayList<>();
    /** The last pod at each port about which something was decided. */
    private final Map<Integer, Pod> decided = new HashMap<>();
    private final List<String> steps = new ArrayList<>();
    private final AtomicBoolean emptied = new AtomicBoolean();

    @Test
    void keepsCallersServedAndDecisionsInForce() {
        for (int port = 1; port <= 3; port++) {
            pods.add(newPod(port));
            start(pods.getLast());
        }
        call("PUT", SERVICE + "/definition", "{\"flapping\": {\"changes\": 0}}");
        try (RosterClient client = RosterClient.builder().address("http://127.0.0.1:" + port())
                .credentials(Credentials.token(adminToken())).build();
                Watched<ServiceInstances> watch = client.watch().service(NAME,
                        state -> emptied.compareAndSet(false, callable(state).isEmpty()))) {
            verify(watch);
            for (int step = 0; step < Integer.getInteger("roster.steps", 150); step++) {
                boolean served = !expected().isEmpty();
                emptied.set(false);
                boolean announced = act();
                verify(watch);
                if (served && announced && !expected().isEmpty()) {
                    assertThat(emptied).as("callers had no instance for a moment; %s", story()).isFalse();
                }
            }
        } finally {
            pods.stream().filter(pod -> pod.running).forEach(this::stop);
        }
    }

    /** Returns false if an instance has left without notice, which only the next round of the leader makes up for. */
    private boolean act() {
        int slot = random.nextInt(pods.size());
        Pod pod = pods.get(slot);
        int action = random.nextInt(12);
        steps.add(action + " " + pod.name);
        switch (action) {
            case 0 -> {
                pod.starts++;
                start(pod);
            }
            case 1 -> {
                if (pod.running) {
                    stop(pod);
                } else {
                    start(pod);
                }
            }
            case 2 -> {
                return !expire(pod);
            }
            case 3 -> {
                Pod next = newPod(pod.port);
                next.ill = pod.ill;
                pods.set(slot, next);
                start(next);
            }
            case 4, 5 -> pods.forEach(one -> setBroker(one, action == 4));
            case 6 -> setBroker(pod, !pod.ill);
            case 7, 8 -> decide(pod, action == 7);
            case 9, 10 -> undo(pod, action == 9);
            default -> pods.stream().filter(one -> !one.running).forEach(this::start);
        }
        return true;
    }

    private Pod newPod(int port) {
        Pod pod = new Pod();
        pod.name = "pod-" + port + "-" + steps.size();
        pod.port = port;
        return pod;
    }

    private void start(Pod pod) {
        pod.running = true;
        pod.carried = true;
        announce(pod);
    }

    private void setBroker(Pod pod, boolean down) {
        pod.ill = down;
        if (pod.running) {
            announce(pod);
        }
    }

    /** Sends what the starter does. */
    private void announce(Pod pod) {
        String registration = """
                {"host": "127.0.0.1", "port": %d, "ttl": "PT1H", "metadata": {"hostname": "%s", "start-time": "%d"}}"""
                .formatted(pod.port, pod.name, pod.starts);
        if (!pod.ill) {
            call("PUT", path(pod), registration);
            return;
        }
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).until(() -> request("PUT",
                path(pod) + "/unhealthy?replaces="
                        + read(request("GET", path(pod), ""), JsonNode.class).path("revision").asLong(0),
                "{\"registration\": " + registration + ", \"failing\": [{\"name\": \"broker\"}]}").statusCode() == 200);
    }

    private void stop(Pod pod) {
        pod.running = false;
        request("POST", path(pod) + "/drain?wait=PT0S", "");
        call("DELETE", path(pod), "");
    }

    private boolean expire(Pod pod) {
        pod.running = false;
        var view = store.view();
        var leases = Stream.of("registry/", "registry-unhealthy/")
                .flatMap(prefix -> view.find(Key.of(prefix + "default/" + NAME + "!" + pod.id())).stream())
                .map(stored -> stored.lease()).toList();
        if (!leases.isEmpty()) {
            Outcome.await(AuditContext.outside(() -> store.revoke(new RevokeLeases(leases))));
        }
        return !leases.isEmpty();
    }

    private void decide(Pod pod, boolean drain) {
        if (!pod.running) {
            return;
        }
        if (drain) {
            pod.drained = true;
            pod.carried = false;
        } else {
            pod.weight = 2.0 + random.nextInt(5);
        }
        decided.put(pod.port, pod);
        call("POST", "/api/v1/namespaces/default/instances/actions", """
                {"service": "%s", "ids": ["%s"], "action": "amend", "override": {%s}}""".formatted(NAME, pod.id(),
                drain ? "\"status\": \"draining\"" : "\"weight\": " + pod.weight));
    }

    private void undo(Pod pod, boolean drain) {
        if (pod.isDecided()) {
            pod.drained &= !drain;
            pod.weight = drain ? pod.weight : null;
            call("DELETE", path(pod) + "/override?only=" + (drain ? "status" : "weight"), "");
        }
    }

    /** The ports that callers should get. */
    private Set<Integer> expected() {
        return Stream.<Predicate<Pod>>of(pod -> !pod.ill && !pod.drained, pod -> !pod.ill && pod.carried,
                pod -> !pod.drained)
                .map(kind -> pods.stream().filter(pod -> pod.running).filter(kind).map(pod -> pod.port)
                        .collect(Collectors.toSet()))
                .filter(ports -> !ports.isEmpty()).findFirst().orElse(Set.of());
    }

    private void verify(Watched<ServiceInstances> watch) {
        long revision = Stream.of(read(request("GET", SERVICE, ""), ServiceInstances.class))
                .flatMap(service -> service.instances().stream()).mapToLong(Instance::revision).max().orElse(0);
        await().atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20)).untilAsserted(() -> {
            ServiceInstances seen = watch.await(PATIENCE).orElseThrow();
            assertThat(seen.revision()).isGreaterThanOrEqualTo(revision);
            assertThat(callable(seen)).as("stream; %s", story()).isEqualTo(expected());
            assertThat(ports(call("GET", SERVICE + "?healthy=true", "").path("instances"), "/port"))
                    .as("lookup; %s", story()).isEqualTo(expected());
            assertThat(ports(foreign(Protocol.CONSUL, "/v1/health/service/" + NAME + "?passing"), "/Service/Port"))
                    .as("Consul; %s", story()).isEqualTo(expected());
            assertThat(foreign(Protocol.EUREKA, "/eureka/apps/" + NAME).at("/application/instance").valueStream()
                    .filter(one -> one.path("status").asString().equals("UP")).map(one -> one.at("/port/$").asInt()))
                    .as("Eureka; %s", story()).containsExactlyInAnyOrderElementsOf(expected());
            assertThat(ports(foreign(Protocol.NACOS,
                    "/nacos/v1/ns/instance/list?healthyOnly=true&serviceName=" + NAME).path("hosts"), "/port"))
                    .as("Nacos; %s", story()).isEqualTo(expected());
            assertThat(call("GET", SERVICE + "/overrides", "").path("items").valueStream()
                    .map(one -> one.path("hostName").asString() + " " + one.has("goneAt"))).as(story())
                    .containsExactlyInAnyOrderElementsOf(decided.values().stream().filter(Pod::isDecided)
                            .map(pod -> pod.name + " " + !(pod.running && pods.contains(pod))).toList());
        });
        pods.stream().filter(pod -> pod.running).forEach(pod -> {
            Instance shown = read(request("GET", path(pod), ""), Instance.class);
            assertThat(shown.weight()).as(story()).isEqualTo(pod.weight == null ? 1 : pod.weight);
            assertThat(shown.override() != null && shown.override().status() != null).as(story())
                    .isEqualTo(pod.drained);
            assertThat(pod.ill && shown.status().isHealthy()).as("shown as healthy; %s", story()).isFalse();
        });
    }

    private String story() {
        return "seed " + SEED + ", last steps " + steps.subList(Math.max(0, steps.size() - 12), steps.size());
    }

    private static Set<Integer> callable(ServiceInstances service) {
        return service.instances().stream().filter(one -> one.status().isHealthy()).map(Instance::port)
                .collect(Collectors.toSet());
    }

    private static Set<Integer> ports(JsonNode instances, String pointer) {
        return instances.valueStream().map(one -> one.at(pointer).asInt()).collect(Collectors.toSet());
    }

    private static String path(Pod pod) {
        return SERVICE + "/instances/" + pod.id();
    }

    private JsonNode foreign(Protocol protocol, String path) {
        HttpResponse<String> response = send(
                withToken(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port(protocol) + path)), adminToken())
                        .header("Accept", "application/json"));
        assertThat(response.statusCode()).as(response.body()).isIn(200, 404);
        return response.statusCode() == 404 ? MissingNode.getInstance() : read(response, JsonNode.class);
    }

    private JsonNode call(String method, String path, String body) {
        HttpResponse<String> response = request(method, path, body);
        assertThat(response.statusCode()).as("%s; %s", response.body(), story()).isBetween(200, 204);
        return response.body().isEmpty() ? MissingNode.getInstance() : read(response, JsonNode.class);
    }

    private HttpResponse<String> request(String method, String path, String body) {
        return send(json(withToken(get(path), adminToken()), method, body));
    }
}
