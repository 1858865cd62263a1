package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.RosterException;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/** Members that speak all protocols, and requests to them with an application's token. Any thread may send. */
final class Members implements AutoCloseable {

    private static final Duration TIMEOUT = Duration.ofSeconds(3);

    private final List<ProtocolPorts> ports = new ArrayList<>();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final AtomicInteger turn = new AtomicInteger();
    private final RosterCluster cluster;
    private final List<RosterProcess> serving;
    private final String token;

    enum Edge {
        API, EUREKA, CONFIG, CONSUL, DNS
    }

    /** An answer, with the time at which its request was sent. */
    record Answer(int status, String body, long sent) {

        /** Consul says 500 for a missing leader and an unknown outcome, but also for a session that has ended. */
        private boolean saysNotNow(Edge edge) {
            return status == 503 || status == 504
                    || (edge == Edge.CONSUL && status == 500 && !body.contains("invalid session"));
        }

        Answer ok() {
            assertThat(status).as(body).isBetween(200, 204);
            return this;
        }

        JsonNode json() {
            return JsonMapper.shared().readTree(ok().body);
        }
    }

    /** Starts three voters. */
    Members() {
        cluster = RosterCluster.start(3,
                member -> ports.add(ProtocolPorts.enable(member.startTimeout(AllClientsIT.PATIENCE)
                        .property("roster.check.allowed-addresses", "127.0.0.1/32"))));
        serving = cluster.members();
        token = issueToken();
    }

    /** Gives clients only the ports of a read replica. */
    Members(RosterCluster voters, RosterProcess replica, ProtocolPorts replicaPorts) {
        cluster = voters;
        serving = List.of(replica);
        ports.add(replicaPorts);
        token = issueToken();
    }

    private String issueToken() {
        return cluster.client().security().issueToken(new TokenRequest("applications", Role.APPLICATION, null))
                .secret();
    }

    RosterCluster cluster() {
        return cluster;
    }

    String token() {
        return token;
    }

    /** Returns the port of each member. */
    List<Integer> ports(Edge edge) {
        return IntStream.range(0, ports.size()).mapToObj(i -> switch (edge) {
            case API -> serving.get(i).address().getPort();
            case EUREKA -> ports.get(i).eureka();
            case CONFIG -> ports.get(i).config();
            case CONSUL -> ports.get(i).consul();
            case DNS -> ports.get(i).dns();
        }).toList();
    }

    List<Integer> nacosPorts() {
        return ports.stream().map(ProtocolPorts::nacos).toList();
    }

    List<Integer> zooKeeperPorts() {
        return ports.stream().map(ProtocolPorts::zookeeper).toList();
    }

    /** Asks one member once; empty if it does not answer or cannot serve now. */
    Optional<Answer> ask(int member, Edge edge, String method, String path, String body) throws InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + ports(edge).get(member) + path))
                .timeout(TIMEOUT).header("Authorization", "Bearer " + token).header("Accept", "application/json")
                .header("Content-Type", "application/json").method(method, BodyPublishers.ofString(body)).build();
        long sent = History.now();
        try {
            HttpResponse<String> answer = http.send(request, BodyHandlers.ofString());
            return Optional.of(new Answer(answer.statusCode(), answer.body(), sent))
                    .filter(one -> !one.saysNotNow(edge));
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Asks the members in turn until one answers. */
    Answer insist(Edge edge, String method, String path, String body) throws InterruptedException {
        long end = History.now() + AllClientsIT.PATIENCE.toMillis();
        while (History.now() < end) {
            int first = turn.getAndIncrement();
            for (int i = 0; i < ports.size(); i++) {
                Optional<Answer> answer = ask((first + i) % ports.size(), edge, method, path, body);
                if (answer.isPresent()) {
                    return answer.get();
                }
            }
            Thread.sleep(300);
        }
        throw new AssertionError("no member answers " + method + " " + path + "\n" + cluster.logTails());
    }

    /** Publishes an item of properties as admin, over whatever is there. */
    void publish(String item, String content) {
        var configs = cluster.client().configs();
        PublishRequest request = new PublishRequest(ConfigFormat.PROPERTIES, content, null);
        await().pollInSameThread().pollDelay(Duration.ZERO).atMost(AllClientsIT.PATIENCE)
                .ignoreExceptionsInstanceOf(RosterException.class)
                .untilAsserted(() -> configs.find(item).ifPresentOrElse(
                        present -> configs.publish(item, present.version(), request),
                        () -> configs.create(item, request)));
    }

    /** Sets a key of Consul. Each attempt compares, so that one which arrives late undoes nothing. */
    void put(String key, String value) throws InterruptedException {
        String path = "/v1/kv/" + key;
        boolean done = false;
        while (!done) {
            Answer present = insist(Edge.CONSUL, "GET", path, "");
            long index = present.status() == 404 ? 0 : present.json().path(0).path("ModifyIndex").asLong();
            done = insist(Edge.CONSUL, "PUT", path + "?cas=" + index, value).json().asBoolean();
        }
    }

    @Override
    public void close() {
        http.shutdownNow();
        cluster.close();
    }
}
