package dev.roster.system.released;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.canary.CallReportRequest;
import dev.roster.api.canary.CallReportRequest.CallCountRequest;
import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

/** A member of the last release beside two of today's: the short form of {@code RollingUpgradeIT}. */
@Tag("compat")
class MixedVersionsIT {

    private static final String RELEASED = "m1";
    private static final String TODAYS = "m2";
    private static final String OTHER_OF_TODAY = "m3";
    private static final String SERVICES = "/namespaces/default/services/";
    private static final Duration PATIENCE = Duration.ofSeconds(60);

    private static RosterCluster cluster;

    @BeforeAll
    static void start(@TempDir Path directory) throws Exception {
        Path released = extract(ReleasedServer.last().jar(), directory);
        AtomicInteger members = new AtomicInteger();
        cluster = RosterCluster.start(3, member -> {
            if (members.incrementAndGet() == 1) {
                member.serverJar(released);
            }
        });
    }

    @AfterAll
    static void stop() {
        if (cluster != null) {
            cluster.close();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {RELEASED, TODAYS})
    void eachMemberReadsWhatAnyHasWrittenUnderTheLeader(String leader) throws Exception {
        if (!cluster.id(cluster.awaitLeader()).equals(leader)) {
            cluster.client().api().tell(ApiCall.put("/cluster/leader").body(Map.of("id", leader)).patient(PATIENCE));
        }
        await().atMost(PATIENCE).until(() -> cluster.id(cluster.awaitLeader()).equals(leader));

        for (String writer : List.of(RELEASED, TODAYS)) {
            String name = "by-" + writer + "-under-" + leader;
            try (RosterClient client = client(writer)) {
                client.configs().create(name, new PublishRequest(ConfigFormat.YAML, "writer: " + writer, null));
                client.registry().register(name, "one", instance());
            }
            for (String reader : List.of(RELEASED, TODAYS, OTHER_OF_TODAY)) {
                assertThat(read(reader, "/namespaces/default/configs/" + name + "?consistency=linearizable")
                        .path("content").asString()).as("at %s", reader).isEqualTo("writer: " + writer);
                assertThat(read(reader, SERVICES + name + "?consistency=linearizable").path("instances")
                        .findValuesAsString("id")).as("at %s", reader).containsExactly("one");
            }
        }
    }

    @Test
    void reportsPassBetweenTheVersionsInBothDirections() throws Exception {
        for (String member : List.of(RELEASED, TODAYS)) {
            report(member, new CallReportRequest(List.of(), Map.of("missing-at-" + member, 1)));
        }
        for (String member : List.of(RELEASED, TODAYS)) {
            await().atMost(PATIENCE).untilAsserted(
                    () -> assertThat(read(member, "/namespaces/default/service-report").findValuesAsString("name"))
                            .as("at %s", member).contains("missing-at-" + RELEASED, "missing-at-" + TODAYS));
        }

        cluster.client().registry().register("payments", "one", instance());
        for (String member : List.of(RELEASED, TODAYS)) {
            read(member, SERVICES + "payments?consistency=linearizable");
            report(member, new CallReportRequest(List.of(new CallCountRequest("payments", null, 0, List.of(3)))));
        }
        for (String member : List.of(RELEASED, TODAYS)) {
            await().atMost(PATIENCE).untilAsserted(() -> assertThat(read(member, SERVICES + "payments/calls")
                    .at("/versions/0/total/calls").asInt(0)).as("at %s", member).isEqualTo(6));
        }
    }

    /** The test kit trains a cache for a packed jar, which costs four starts; this server starts once. */
    private static Path extract(Path jar, Path directory) throws IOException, InterruptedException {
        Process java = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Djarmode=tools", "-jar", jar.toString(), "extract", "--destination", directory.toString())
                .redirectErrorStream(true).start();
        String output = java.inputReader().readAllAsString();
        assertThat(java.waitFor()).as(output).isZero();
        return directory.resolve(jar.getFileName());
    }

    private static InstanceRegistration instance() {
        return new InstanceRegistration("127.0.0.1", 9, false, Duration.ofMinutes(10), null, Map.of());
    }

    private static void report(String member, CallReportRequest calls) {
        try (RosterClient client = client(member)) {
            client.api().tell(ApiCall.post(SERVICES + "orders/call-reports").body(calls));
        }
    }

    private static JsonNode read(String member, String path) throws IOException, InterruptedException {
        return StoredState.ask(cluster.member(member).address(), cluster.token(), path);
    }

    private static RosterClient client(String member) {
        return ReleasedData.client(cluster.member(member).address(), Credentials.token(cluster.token()));
    }
}
