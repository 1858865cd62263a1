package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.environment.EnvironmentCopy;
import dev.roster.api.environment.EnvironmentCopyRequest;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterClient;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.KeyValue;
import dev.roster.test.RosterProcess;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.JsonNode;

/**
 * A pipeline creates previews, an instance uses each, and they expire. The keys of a backup, the JVM's own count of its objects
 * and the lists must be as before. {@code -Droster.previews} sets their number.
 */
@Tag("long")
class PreviewEnvironmentsIT {
    private static final int PREVIEWS = Integer.getInteger("roster.previews", 500);
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final List<String> LISTS = List.of("/namespaces", "/environments", "/overview", "/tokens",
            "/cluster/space");
    /** An audit entry is a key, a value, their revision and three objects of the index. */
    private static final int OBJECTS_PER_KEY = 6;

    private RosterProcess server;
    private RosterClient admin;
    private RosterClient pipeline;

    @Test
    void expiredPreviewsLeaveNothing() throws Exception {
        // The parse cache has soft values, which a full collection then frees before the objects are counted.
        try (RosterProcess process = RosterProcess.builder().jvmOptions("-Xmx1g", "-XX:SoftRefLRUPolicyMSPerMB=0")
                .property("roster.deletion.restorable-for", "3s").build().start().awaitReady()) {
            server = process;
            admin = server.client();
            setUpStaging();
            // The first ones load classes and fill caches.
            createAndExpire(0, 30);
            Measure before = measure();

            createAndExpire(30, 30 + PREVIEWS);
            Measure after = measure();

            System.out.printf(
                    "%d previews: %d keys before, %d after; heap %d MiB before, %d after; Roster's objects %d before, %d after; %d more audit entries%n",
                    PREVIEWS, before.keys.size(), after.keys.size(), before.heap >> 20, after.heap >> 20,
                    before.objects, after.objects, after.audited - before.audited);
            assertThat(after.keys).containsExactlyInAnyOrderElementsOf(before.keys);
            assertThat(LISTS).allSatisfy(list -> assertThat(read(list).toString()).doesNotContainPattern("pr-\\d"));
            assertThat(after.objects - before.objects - OBJECTS_PER_KEY * (after.audited - before.audited))
                    .as("objects that stay; before:%n%s%nafter:%n%s", before.classes, after.classes)
                    .isLessThan(PREVIEWS);
            assertThat(server.log()).doesNotContain(" ERROR ");
        }
    }

    @Test
    void aClientThatOutlivesItsPreviewNeverBringsItBack() {
        try (RosterProcess process = RosterProcess.builder().property("roster.deletion.restorable-for", "4s").build()
                .start().awaitReady()) {
            server = process;
            admin = server.client();
            admin.api().tell(ApiCall.put("/environments/pr-1").body(Map.of("ttl", "PT0.1S")));
            await().atMost(PATIENCE).until(() -> !read("/environments").toString().contains("pr-1"));

            await().during(Duration.ofSeconds(12)).atMost(Duration.ofSeconds(13).plus(PATIENCE))
                    .failFast(() -> read("/environments").toString().contains("pr-1"))
                    .untilAsserted(() -> assertThatThrownBy(() -> register(admin.inNamespace("pr-1")))
                            .hasMessageContaining("was deleted"));
        }
    }

    private void setUpStaging() {
        RosterClient staging = admin.inNamespace("staging");
        staging.api().tell(ApiCall.post("/namespaces/staging/secret-changes").header("If-Match", "*")
                .body(Map.of("path", "orders/db", "fields", Map.of("password", "hunter22"))));
        for (String application : List.of("orders", "billing", "gateway")) {
            admin.api().tell(ApiCall.put("/namespaces/staging/applications/" + application).body(Map.of()));
            staging.configs().create(application, new PublishRequest(ConfigFormat.YAML, "key: '{secret}hunter33'\n"
                    + (application.equals("orders") ? "db: '{roster}orders/db#password'\n" : ""), null));
        }
        admin.api().tell(ApiCall.put("/environments/staging").body(Map.of("copiesMayTake", List.of("secrets"))));
        String token = admin.api()
                .ask(ApiCall.post("/tokens").body(Map.of("description", "ci", "pipeline", "ci", "grants",
                        List.of(grant("staging", "reader"), grant("pr-*", "admin")))), JsonNode.class)
                .get("secret").asString();
        pipeline = admin.as(() -> Credentials.token(token));
    }

    private static Map<String, Object> grant(String namespace, String role) {
        return Map.of("namespace", namespace, "grants", List.of(Map.of("role", role)));
    }

    private void createAndExpire(int from, int to) {
        for (int number = from; number < to; number++) {
            String name = "pr-" + number;
            EnvironmentCopy copy = pipeline.api().ask(ApiCall.post("/environments/{name}/copy", name)
                    .body(new EnvironmentCopyRequest("staging", Duration.ofHours(1), null, true)),
                    EnvironmentCopy.class);
            try (RosterClient instance = RosterClient.builder().address(server.address().toString()).namespace(name)
                    .credentials(Credentials.token(copy.tokens().get("orders"))).build()) {
                register(instance);
                assertThat(instance.configs().get("orders").content()).contains("hunter22", "hunter33");
                instance.api()
                        .tell(ApiCall.put("/namespaces/{name}/config-reports/orders-1", name)
                                .body(Map.of("application", "orders",
                                        "service", "orders", "instance", "orders-1", "items",
                                        List.of(Map.of("name", "orders", "fetchedVersion", 1, "appliedVersion", 1)))));
                instance.api().tell(ApiCall.get("/namespaces/{name}/services/orders", name));
            }
            admin.api().tell(ApiCall.get("/namespaces/{name}/overview", name));
        }
        assertThat(read("/environments").get("items")).hasSize(to - from + 2);
        IntStream.range(from, to).forEach(
                number -> pipeline.api().tell(ApiCall.put("/environments/pr-" + number).body(Map.of("ttl", "PT1S"))));
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(backup())
                .extracting(stored -> stored.key().utf8())
                .noneMatch(key -> key.contains("pr-") && !key.endsWith("pr-*")));
        await().atMost(PATIENCE).pollInterval(Duration.ofSeconds(2)).untilAsserted(() -> assertThat(backup())
                .filteredOn(stored -> stored.key().utf8().startsWith("security/use/"))
                .hasSizeLessThanOrEqualTo(read("/tokens").get("items").size()));
    }

    private static void register(RosterClient client) {
        client.api().tell(ApiCall.put("/namespaces/{name}/services/orders/instances/orders-1", client.namespace())
                .body(new InstanceRegistration("127.0.0.1", 9, false, Duration.ofSeconds(30), null, Map.of())));
    }

    /** The heap is only printed, because the log's buffers make it vary by tens of MiB. */
    private record Measure(List<String> keys, long audited, long heap, long objects, List<String> classes) {}

    private Measure measure() throws IOException {
        // The store keeps its last 128 MiB of changes, whatever they were.
        for (int i = 0; i < 600; i++) {
            admin.keys().put("filler", "x".repeat(256 << 10));
        }
        Map<Boolean, List<String>> keys = backup().stream().map(one -> one.key().utf8())
                .filter(key -> !key.startsWith("security/use/"))
                .collect(Collectors.partitioningBy(key -> key.startsWith("audit/")));
        Process counter = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "jcmd").toString(),
                Long.toString(server.pid()), "GC.class_histogram").start();
        List<String> lines = counter.inputReader().readAllLines();
        List<String> own = lines.stream().filter(line -> line.contains(" dev.roster.")).toList();
        // Each slice holds a value of the last snapshot until the next one; neither counts.
        return new Measure(keys.get(false), keys.get(true).size(), column(lines.getLast(), 2),
                own.stream().mapToLong(line -> line.contains("MappedValues$Slice") ? -column(line, 1) : column(line, 1))
                        .sum(),
                own.subList(0, 60));
    }

    private static long column(String line, int index) {
        return Long.parseLong(line.strip().split("\\s+", -1)[index]);
    }

    private List<KeyValue> backup() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        admin.api().download(ApiCall.get("/cluster/backup"), bytes);
        List<KeyValue> keys = new ArrayList<>();
        BackupReader.read(new DataInputStream(new ByteArrayInputStream(bytes.toByteArray())), keys::add);
        return keys;
    }

    private JsonNode read(String path) {
        return admin.api().ask(ApiCall.get(path), JsonNode.class);
    }
}
