package dev.roster.system.chart;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Publishes all the time through whichever member takes it, and knows what was acknowledged. */
final class Witness implements AutoCloseable {

    static final String PASSWORD = "the password of the admin";

    private static final String CONFIGS = "/api/v1/namespaces/default/configs/";

    private final Containers containers;
    private final HttpClient client = HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(1)).build();
    private final ScheduledExecutorService loop = Executors.newSingleThreadScheduledExecutor();
    private final List<String> acknowledged = new CopyOnWriteArrayList<>();
    private final AtomicLong last = new AtomicLong(System.nanoTime());
    private final AtomicLong longestGap = new AtomicLong();
    private String authorization = "Basic " + Base64.getEncoder().encodeToString(("admin:" + PASSWORD).getBytes(UTF_8));
    private boolean hasSecret;
    private int sent;

    /** Begins; the first member has to be ready. */
    Witness(Containers containers) {
        this.containers = containers;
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

    private void publish() {
        String item = "item-" + sent++;
        if (IntStream.range(0, 5).anyMatch(member -> call(member, "PUT", CONFIGS + item, """
                {"format": "properties", "content": "name=%s"}""".formatted(item))
                .filter(answer -> answer.statusCode() / 100 == 2).isPresent())) {
            acknowledged.add(item);
            long now = System.nanoTime();
            longestGap.accumulateAndGet(now - last.getAndSet(now), Math::max);
        }
    }

    /** Asserts that exactly these members have a vote, and that each has all; returns what there is to say about the time since the last call. */
    String check(int members) {
        List<String> items = List.copyOf(acknowledged);
        for (int member = 0; member < members; member++) {
            JsonNode cluster = require(member, "GET", "/api/v1/cluster", "");
            assertThat(
                    cluster.get("members").valueStream().map(one -> one.get("id").asString() + " " + one.get("voter")))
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
        HttpResponse<String> answer = call(member, method, path, json).orElseThrow();
        assertThat(answer.statusCode()).as("%s %s at member %d: %s", method, path, member, answer.body()).isBetween(200,
                299);
        return JsonMapper.shared().readTree(answer.body());
    }

    private Optional<HttpResponse<String>> call(int member, String method, String path, String json) {
        return client.sendAsync(
                HttpRequest.newBuilder(URI.create("http://" + containers.addressOf(member) + ":7400" + path))
                        .header("Authorization", authorization).header("Content-Type", "application/json")
                        .timeout(Duration.ofSeconds(20))
                        .method(method, json.isEmpty() ? BodyPublishers.noBody() : BodyPublishers.ofString(json))
                        .build(),
                BodyHandlers.ofString()).handle((answer, _) -> Optional.ofNullable(answer)).join();
    }

    @Override
    public void close() {
        loop.close();
        client.close();
    }
}
