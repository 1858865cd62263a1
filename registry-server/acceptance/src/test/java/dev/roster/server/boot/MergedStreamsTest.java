package dev.roster.server.boot;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.Problem;
import dev.roster.api.config.ConfigClient;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceSubscribers;
import dev.roster.api.registry.Subscriber;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.watch.ConfigState;
import dev.roster.client.Credentials;
import dev.roster.client.LogLevelReceiver;
import dev.roster.client.RosterClient;
import dev.roster.client.Watched;
import dev.roster.server.ServerTest;
import dev.roster.server.settings.AgentProperties;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.awaitility.Awaitility;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.DefaultApplicationArguments;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.mock.env.MockEnvironment;

/** Real clients with equal subscriptions, behind a real agent. */
class MergedStreamsTest extends ServerTest {
    private static final String HERE = "/api/v1/namespaces/merged";

    private final String name = "s" + UUID.randomUUID();
    private final String service = HERE + "/services/" + name;
    private final String item = HERE + "/configs/" + name;
    private final List<Application> applications = new ArrayList<>();
    private AgentProgram agent;
    private String address;
    private IssuedToken token;
    private int changes;

    private final class Application implements LogLevelReceiver.Target {
        private final List<Integer> sizes = new CopyOnWriteArrayList<>();
        private final List<String> levels = new CopyOnWriteArrayList<>();
        private final RosterClient client;
        private final Watched<ConfigState> config;

        Application(String id, IssuedToken own) {
            client = RosterClient.builder().address(address).credentials(Credentials.token(own.secret()))
                    .namespace("merged").subscriber(id).configClient(new ConfigClient(id, null, Map.of())).build();
            applications.add(this);
            client.receiveLogLevels(name + "-app", id, this);
            client.watch().service(name, state -> sizes.add(state.instances().size()));
            config = client.watch().config(name);
            assertThat(config.await(PATIENCE)).isPresent();
        }

        String content() {
            return config.current().orElseThrow().item().content();
        }

        @Override
        public void apply(TemporaryLogLevel level) {
            levels.add(level.level());
        }

        @Override
        public void restore(TemporaryLogLevel level) {}
    }

    @BeforeEach
    void start(@TempDir Path directory) throws IOException {
        MockEnvironment settings = new MockEnvironment();
        try (ServerSocket free = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            settings.setProperty("roster.agent.port", free.getLocalPort());
            address = "http://127.0.0.1:" + free.getLocalPort();
        }
        settings.setProperty("roster.agent.servers", "http://127.0.0.1:" + port());
        settings.setProperty("roster.agent.cache.directory", directory.toString());
        agent = new AgentProgram(Binder.get(settings).bindOrCreate("roster.agent", AgentProperties.class), settings);
        agent.run(new DefaultApplicationArguments());
        token = issue();
        call(admin(item), "PUT", "{\"format\":\"properties\",\"content\":\"n=1\"}");
    }

    @AfterEach
    void stop() {
        applications.forEach(one -> one.client.close());
        agent.destroy();
    }

    @Test
    void eachClientGetsEveryChangeAndAcknowledgesForItself() {
        Application first = new Application("a", token);
        Application second = new Application("b", token);
        awaitMerged(2);
        Application third;
        try (var _ = second.client.watch().holdAcknowledgements()) {
            long held = change();
            third = new Application("c", token);
            awaitMerged(3);
            long last = change();
            soon(() -> assertThat(acknowledging(last)).containsExactly("a", "c"));
            assertThat(acknowledging(held)).as("merging acknowledges nothing").doesNotContain("b");
        }
        third.client.close();
        soon(() -> {
            change();
            assertThat(acknowledging(0)).containsExactly("a", "b");
        });

        long last = change();
        soon(() -> assertThat(acknowledging(last)).containsExactly("a", "b"));
        assertThat(first.sizes).isEqualTo(IntStream.rangeClosed(0, changes).boxed().toList()).isEqualTo(second.sizes);
    }

    @Test
    void grayReleasesAndLogLevelsReachOnlyTheirClient() {
        Application canary = new Application("a", token);
        Application debugged = new Application("b", token);
        awaitMerged(2);
        call(admin(item + "/gray-releases").header("If-Match", "\"1\""), "POST", """
                {"format":"properties","content":"n=2","steps":[{"instances":["a"],"bake":"PT1H"}]}""");
        soon(() -> assertThat(canary.content()).isEqualTo("n=2"));

        awaitMerged(2);
        register(service + "-app/instances/b");
        call(admin(service + "-app/instances/b/log-levels"), "POST", "{\"logger\":\"shop\",\"level\":\"debug\"}");
        soon(() -> assertThat(debugged.levels).containsExactly("DEBUG"));
        assertThat(canary.levels).isEmpty();
        assertThat(debugged.content()).isEqualTo("n=1");
    }

    @Test
    void aRevokedTokenEndsOnlyItsOwnStreams() {
        Application other = new Application("other", issue());
        List<Application> revoked = List.of(new Application("a", token), new Application("b", token));
        awaitMerged(2);

        assertThat(send(admin("/api/v1/tokens/" + token.token().id()).DELETE()).statusCode()).isEqualTo(204);
        change();

        soon(() -> assertThat(other.sizes).contains(changes));
        soon(() -> assertThat(acknowledging(0)).containsExactly("other"));
        assertThat(revoked).noneMatch(one -> one.sizes.contains(changes));
    }

    @Test
    void anAbandonedMergeLeavesTheClientAmongTheSubscribers() throws Exception {
        var _ = new Application("a", token);
        HttpRequest merge = json(withToken(get("/api/v1/watch"), token.secret()).header("Roster-Merged-For", "a;0;"),
                "POST",
                "{\"services\":[{\"namespace\":\"merged\",\"name\":\"" + name + "\"}],\"since\":" + change() + "}")
                .build();
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<InputStream> response = http.send(merge, HttpResponse.BodyHandlers.ofInputStream());
            response.body().close();
            assertThat(response.statusCode()).isEqualTo(200);
        }

        long last = change();
        soon(() -> assertThat(acknowledging(last)).containsExactly("a"));
    }

    @Test
    void theServerNamesAMalformedHeader() {
        for (String value : List.of("a", "a;-1;", "a b;1;", "a;1;x", ";1;,".repeat(32) + ";1;")) {
            assertThat(problem(send(json(admin("/api/v1/watch").header("Roster-Merged-For", value), "POST",
                    "{\"services\":[{\"name\":\"a\"}],\"since\":1}"))).violations())
                    .extracting(Problem.Violation::field).containsExactly("Roster-Merged-For");
        }
    }

    /** Streams are merged after an event, and leave their own upstream at the next one. */
    private void awaitMerged(int streams) {
        soon(() -> {
            change();
            assertThat(send(HttpRequest.newBuilder(URI.create(address + "/actuator/prometheus"))).body())
                    .contains("roster_agent_streams_merged " + streams + ".0");
        });
        change();
        soon(() -> assertThat(applications).allMatch(one -> one.sizes.contains(changes)));
    }

    private List<String> acknowledging(long revision) {
        return read(send(admin(service + "/subscribers")), ServiceSubscribers.class).subscribers().stream()
                .filter(one -> one.connected() && one.acknowledged() >= revision).map(Subscriber::name)
                .filter(Objects::nonNull).sorted().toList();
    }

    private long change() {
        return read(register(service + "/instances/i" + ++changes), Instance.class).revision();
    }

    private HttpResponse<String> register(String path) {
        return call(admin(path), "PUT", """
                {"host":"127.0.0.1","port":1,"ttl":"PT1H","metadata":{"roster.log-levels":"enabled"}}""");
    }

    private IssuedToken issue() {
        return read(call(asAdmin("/api/v1/tokens"), "POST", "{\"description\":\"merged\",\"role\":\"application\"}"),
                IssuedToken.class);
    }

    private HttpRequest.Builder admin(String path) {
        return withToken(get(path), adminToken());
    }

    private static HttpResponse<String> call(HttpRequest.Builder request, String method, String body) {
        HttpResponse<String> response = send(json(request, method, body));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response;
    }

    private static void soon(ThrowingRunnable assertion) {
        Awaitility.await().atMost(PATIENCE).pollInterval(Duration.ofMillis(50)).untilAsserted(assertion);
    }
}
