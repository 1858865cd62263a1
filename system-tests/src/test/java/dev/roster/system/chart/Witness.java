package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.chart.PodNetwork.Response;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Publishes all the time through the first ready member that takes it, and knows what was acknowledged. */
final class Witness implements AutoCloseable {

    static final String PASSWORD = "the password of the admin";

    private static final String CONFIGS = "/api/v1/namespaces/default/configs/";

    /** Of a publication, after which the next member is tried. */
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** Shared, so that a second witness of a cluster does not take the names of the first. */
    private static final AtomicLong SENT = new AtomicLong();

    private final TestBed bed;
    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final AtomicLong last = new AtomicLong(System.nanoTime());
    private final AtomicLong longestGap = new AtomicLong();
    private String authorization = "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));
    private boolean hasSecret;

    /** Begins; the first member has to be ready. */
    Witness(TestBed bed) {
        this.bed = bed;
        authorization = "Bearer " + require(0, "POST", "/api/v1/tokens", """
                {"description": "witness", "role": "admin", "secrets": true}""").get("secret").asString();
        var _ = loop.scheduleWithFixedDelay(this::publish, 0, 500, TimeUnit.MILLISECONDS);
    }

    /** Publishes a secret, which all members have to be able to read from then on. */
    void publishSecret() {
        require(0, "PUT", CONFIGS + "orders", """
                {"format": "properties", "content": "password={secret}hunter2"}""");
        hasSecret = true;
    }

    /** Waits until further publications are acknowledged, which takes a majority. */
    void awaitPublications() {
        int before = acknowledged.size();
        await("publications").atMost(TestBed.PATIENCE).until(() -> acknowledged.size() >= before + 3);
    }

    private void publish() {
        String item = "item-" + SENT.getAndIncrement();
        if (bed.endpoints().stream().anyMatch(address -> publish(address, item))) {
            acknowledged.add(item);
            long now = System.nanoTime();
            longestGap.accumulateAndGet(now - last.getAndSet(now), Math::max);
        }
    }

    /** Prints slow attempts, since a gap may only be the wait for a dead pod that is still an endpoint. */
    private boolean publish(String address, String item) {
        long began = System.nanoTime();
        boolean success = call(address, "PUT", CONFIGS + item, """
                {"format": "properties", "content": "name=%s"}""".formatted(item), TIMEOUT).isSuccess();
        Duration time = Duration.ofNanos(System.nanoTime() - began);
        if (time.toSeconds() >= 2) {
            System.out.printf("A publication at %s %s after %d ms%n", address, success ? "succeeded" : "failed",
                    time.toMillis());
        }
        return success;
    }

    /** Asserts that exactly these members have a vote, and that each has all; returns what there is to say about the time since the last call. */
    String check(int members) {
        awaitPublications();
        List<String> items = List.copyOf(acknowledged);
        for (int member = 0; member < members; member++) {
            JsonNode cluster = require(member, "GET", "/api/v1/cluster", "");
            assertThat(
                    cluster.get("members").valueStream().filter(one -> !one.path("replica").asBoolean(false))
                            .map(one -> one.get("id").asString() + " " + one.get("voter")))
                    .containsExactlyElementsOf(
                            IntStream.range(0, members).mapToObj(i -> "demo-roster-" + i + " true").toList());
            assertThat(itemsOf(member)).containsAll(items);
            if (hasSecret) {
                assertThat(require(member, "GET", CONFIGS + "orders", "").toString()).contains("password=hunter2");
            }
        }
        return "%d voters have all %d acknowledged publications; longest time between two: %d ms".formatted(members,
                items.size(), Duration.ofNanos(longestGap.getAndSet(0)).toMillis());
    }

    /** Returns the read replicas that the first member lists. */
    List<String> listedReplicas() {
        return require(0, "GET", "/api/v1/cluster", "").get("members").valueStream()
                .filter(one -> one.get("replica").asBoolean()).map(one -> one.get("id").asString()).toList();
    }

    /** Asserts that a read replica has the last publication, and can decrypt the secret. */
    void checkReplica(Pod replica) {
        String last = acknowledged.getLast();
        assertThat(call(replica.address(), "GET", CONFIGS + last + "?consistency=linearizable", "", TestBed.PATIENCE)
                .body())
                .contains("name=" + last);
        assertThat(call(replica.address(), "GET", CONFIGS + "orders", "", TestBed.PATIENCE).body())
                .contains("password=hunter2");
    }

    private Set<String> itemsOf(int member) {
        // This read brings the member up to date, and stands for the content of all.
        String last = acknowledged.getLast();
        assertThat(require(member, "GET", CONFIGS + last + "?consistency=linearizable", "").toString())
                .contains("name=" + last);
        Set<String> names = new HashSet<>();
        String cursor = "";
        do {
            JsonNode page = require(member, "GET", "/api/v1/namespaces/default/configs?limit=1000" + cursor, "");
            page.get("items").forEach(item -> names.add(item.get("name").asString()));
            cursor = page.hasNonNull("nextCursor") ? "&cursor=" + page.get("nextCursor").asString() : "";
        } while (!cursor.isEmpty());
        return names;
    }

    private JsonNode require(int member, String method, String path, String json) {
        Response response = call(bed.member(member).address(), method, path, json, TestBed.PATIENCE);
        assertThat(response.isSuccess()).as("%s %s at member %d: %s", method, path, member, response).isTrue();
        return JsonMapper.shared().readTree(response.body());
    }

    private Response call(String address, String method, String path, String json, Duration timeout) {
        return bed.network().call(address, Pod.HTTP_PORT, method + " " + path, authorization, json, timeout);
    }

    @Override
    public void close() {
        loop.close();
    }
}
