package dev.roster.server.agent.services;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.agent.Wire;
import dev.roster.server.argument.NamespaceName;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Against a mock of the Engine API, not against Docker. */
class ContainersTest {
    private static final Defaults DEFAULTS = new Defaults(NamespaceName.DEFAULT, "10.0.0.7");

    private volatile List<Definition> told = List.of();
    private volatile Instant now = Instant.parse("2026-01-01T00:00:00Z");

    private static String container(String name, String status, String moreLabels) {
        return """
                {"Id": "8dfafdbc3a40", "Names": ["/%s"], "Image": "shop", "State": "running", "Status": "%s",
                 "Ports": [{"IP": "::", "PrivatePort": 8080, "PublicPort": 32769, "Type": "tcp"},
                           {"IP": "0.0.0.0", "PrivatePort": 8080, "PublicPort": 32768, "Type": "tcp"},
                           {"PrivatePort": 53, "Type": "udp"}],
                 "Labels": {"maintainer": "shop", "roster.service": "orders"%s}, "HostConfig": {"NetworkMode": "bridge"},
                 "NetworkSettings": {"Networks": {"shop": {"IPAddress": "172.18.0.2"}}}}""".formatted(name, status,
                moreLabels);
    }

    private static Definition read(String container) {
        return new ContainerLabels(Wire.JSON.readTree(container), DEFAULTS).definition();
    }

    private static String shown(Definition one) {
        return one.key().id() + " " + one.endpoint().host() + ":" + one.endpoint().port() + " " + one.status();
    }

    private static void soon(ThrowingRunnable assertion) {
        Awaitility.await().atMost(Duration.ofSeconds(25)).pollInterval(Duration.ofMillis(20)).untilAsserted(assertion);
    }

    private void awaitInstances(String... expected) {
        soon(() -> assertThat(told.stream().map(ContainersTest::shown)).containsExactly(expected));
    }

    @Test
    void followsContainersByEventsAndThroughARestartOfTheEngine(@TempDir Path directory) throws IOException {
        Path socket = directory.resolve("engine");
        try (Containers containers = new Containers(socket, DEFAULTS, found -> told = found, () -> now,
                Thread.ofVirtual().factory())) {
            try (MockEngine engine = new MockEngine(socket)) {
                soon(() -> assertThat(engine.streams).hasSize(1));
                engine.containers = "[" + container("a", "Up 1 second (health: starting)", "") + "]";
                engine.event("start");
                awaitInstances("10.0.0.7:a 10.0.0.7:32768 STARTING");

                engine.containers = "[" + container("a", "Up 1 minute (unhealthy)", "") + ","
                        + container("b", "Up 1 second", ", \"roster.check.tcp\": \"true\"")
                        + "," + container("c", "Up 1 second", ", \"roster.weight\": \"heavy\"") + "]";
                engine.event("health_status: unhealthy");
                awaitInstances("10.0.0.7:a 10.0.0.7:32768 DOWN", "10.0.0.7:b 10.0.0.7:32768 UP");
                assertThat(containers.troubles()).containsExactly(
                        "The container c is not registered: its label roster.weight is 'heavy', expected a number");
                assertThat(engine.requests).allMatch(request -> request.startsWith("GET /_ping ")
                        || request.contains("\"label\":[\"roster.service\"]}"));
            }
            soon(() -> assertThat(containers.troubles()).singleElement().asString()
                    .startsWith("Docker does not respond at " + socket));
            assertThat(told).hasSize(2);
            now = now.plus(Containers.BELIEVED).plusSeconds(1);
            awaitInstances("10.0.0.7:b 10.0.0.7:32768 UP");

            try (MockEngine _ = new MockEngine(socket)) {
                awaitInstances();
                assertThat(containers.troubles()).isEmpty();
            }
        }
    }

    @Test
    void findsTheAddressByWhichOthersReachAContainer() {
        String plain = container("a", "Up", "");

        assertThat(shown(read(plain.replace("0.0.0.0", "10.1.1.1")))).endsWith("10.1.1.1:32768 UP");
        assertThat(shown(read(plain.replace("bridge", "host")))).endsWith("10.0.0.7:8080 UP");
        assertThat(shown(read(plain.replace("running", "paused")))).endsWith("DOWN");
        assertThat(shown(read(container("a", "Up", ", \"roster.network\": \"shop\"")))).endsWith("172.18.0.2:8080 UP");
        assertThatThrownBy(() -> read(container("a", "Up", ", \"roster.port\": \"9090\"")))
                .hasMessageContaining("a port that is published");
        assertThatThrownBy(() -> read(plain.replace("udp", "tcp"))).hasMessageContaining("exposes 2 for TCP");
    }

    @Test
    void readsTraitsButNeitherCommandNorHost() {
        Definition one = read(container("a", "Up",
                ", \"roster.tags\": \"v2, canary\", \"roster.metadata.team\": \"shop\", \"roster.check.http\": \"/health\""));

        assertThat(one.traits().tags()).containsExactly("canary", "v2");
        assertThat(one.traits().metadata()).isEqualTo(Map.of("team", "shop"));
        assertThat(one.checks()).singleElement().isInstanceOf(LocalCheck.Call.class);
        for (String label : List.of("check.command", "host")) {
            assertThatThrownBy(() -> read(container("a", "Up", ", \"roster." + label + "\": \"x\"")))
                    .hasMessageContaining("no such label");
        }
    }
}
