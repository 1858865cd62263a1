package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.system.cloud.Application.Clients;
import dev.roster.system.cloud.History.Counter;
import dev.roster.system.cloud.History.Read;
import dev.roster.system.cloud.Members.Edge;
import dev.roster.system.zookeeper.HeldSessions;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;
import org.awaitility.core.ConditionTimeoutException;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.ThrowingConsumer;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Real applications with Spring Cloud's clients and one with Roster's starter, on three members that are killed. Every build runs
 * the old and the new generation of each client, at short intervals. {@code -Droster.matrix.wide=true} runs every line of Spring
 * Boot, at the clients' own intervals. The package documentation has the other properties.
 */
@Isolated
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Tag("compat")
@Tag("matrix")
class AllClientsIT {

    static final Duration PATIENCE = Duration.ofMinutes(4);

    private static final boolean WIDE = Boolean.getBoolean("roster.matrix.wide");
    private static final long SEED = Long.getLong("roster.clients.seed", System.nanoTime());
    private static final Duration KILLING = Duration.ofSeconds(Long.getLong("roster.clients.seconds", 4));
    private static final Duration TTL = Duration.ofSeconds(8);

    /** The promise is one second, which takes a machine that does nothing else. */
    private static final Duration MARGIN = Duration.ofSeconds(Long.getLong("roster.clients.margin-seconds", 5));

    private final Map<Application, SpringProcess> running = new LinkedHashMap<>();

    @AutoClose
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @AutoClose
    private Members members;

    @AutoClose
    private Balancer consul;

    @AutoClose
    private NacosUsers nacos;

    private int round;

    private static List<Application> applications() {
        Stream<Application> others = WIDE
                ? Stream.of("2.7", "3.5", "4.0", "4.1", "4.2")
                        .flatMap(line -> Stream.of(new Application(Clients.NETFLIX, line),
                                new Application(Clients.CONSUL, line)))
                : Stream.of(new Application(Clients.NETFLIX, "2.7"), new Application(Clients.NETFLIX, "4.2"),
                        new Application(Clients.CONSUL, "3.5"), new Application(Clients.CONSUL, "4.2"));
        return Stream
                .concat(others,
                        Stream.of(new Application(Clients.ALIBABA, "4.0"), new Application(Clients.STARTER, "4.2")))
                .toList();
    }

    @BeforeAll
    void start(@TempDir Path directory) throws IOException, InterruptedException {
        members = new Members();
        consul = new Balancer(members.ports(Edge.CONSUL));
        members.publish("application", "greeting.text=shared\ngreeting.town=Köln");
        members.put("config/application/greeting/text", "shared");
        members.put("config/application/greeting/town", "Köln");
        for (Application application : applications()) {
            configure(application);
        }
        List<SpringProcess> starting = new ArrayList<>();
        for (Application application : applications()) {
            running.put(application, application.start(directory, members, consul, !WIDE));
            starting.add(running.get(application));
            if (starting.size() > Runtime.getRuntime().availableProcessors()) {
                starting.removeFirst().awaitReady();
            }
        }
        starting.forEach(SpringProcess::awaitReady);
        nacos = new NacosUsers(members);
        nacos.start(directory, "1.4", "3.2");
        forEach(this::assertHealthy);
    }

    @AfterAll
    void end() {
        running.values().forEach(SpringProcess::close);
    }

    @Test
    @Order(1)
    void applicationsAreConfiguredAndCallEachOther() {
        running.forEach(
                (application, process) -> assertThat(process.output()).contains("(v" + application.line() + "."));
        assertAllCallEachOther();
    }

    @Test
    @Order(2)
    void applicationsFollowChanges() throws IOException, InterruptedException {
        nacos.assertAllCallsWork();
        assertAllFollowChanges();
    }

    @Test
    @Order(3)
    void applicationsSurviveAKilledLeader() throws Exception {
        try (HeldSessions sessions = new HeldSessions(members.cluster(), members.zooKeeperPorts())) {
            members.cluster().awaitLeader().kill();
            members.cluster().awaitLeader();
            sessions.assertSurvived();
        }

        assertAllFollowChanges();
        nacos.assertAllCallsWork();
        nacos.assertInstancesGoWithThem();
    }

    @Test
    @Order(4)
    @Tag("long")
    void applicationsSurviveARestartOfAllMembers() throws InterruptedException {
        List<RosterProcess> all = members.cluster().members();
        all.forEach(RosterProcess::kill);
        all.forEach(RosterProcess::start);
        all.forEach(RosterProcess::awaitReady);

        assertAllFollowChanges();
    }

    @Test
    @Order(5)
    @Tag("long")
    void randomKillsLoseNoLivingInstanceAndKeepNoDeadOne() throws InterruptedException {
        System.out.println("roster.clients.seed=" + SEED);
        Random random = new Random(SEED);
        History history = new History();
        try (Crowd crowd = new Crowd(members, TTL, history, random)) {
            crowd.start();
            System.out.println("killed: " + new RandomKills(members.cluster(), history, random).run(KILLING));
            crowd.dieOut();
        }

        CrowdJudge judge = new CrowdJudge(history, TTL, MARGIN);
        System.out.println(judge.summary());
        assertThat(judge.violations()).isEmpty();
        assertThat(history.all(Read.class)).filteredOn(read -> read.value() > 0).extracting(Read::counter)
                .contains(Counter.values());
        assertAllFollowChanges();
    }

    @Test
    @Order(6)
    void applicationsDeregisterWhenTheyStop() {
        running.values().forEach(SpringProcess::stop);

        forEach(application -> assertThat(members.cluster().client().registry().find(application.name())).isEmpty());
    }

    /** No cache can answer: each application has to find a new service and to take new configuration. */
    private void assertAllFollowChanges() throws InterruptedException {
        round++;
        String newcomer = "newcomer" + round;
        members.cluster().client().registry().register(newcomer, "only",
                new InstanceRegistration("127.0.0.1", 1, null, Duration.ofHours(1), null, null));
        for (Application application : running.keySet()) {
            configure(application);
        }
        // Before the refresh, which gives a Netflix application a new client that registers and fetches anew.
        forEach(this::assertHealthy);
        forEach(application -> assertThat(send(application, "GET", "/instances/" + newcomer)).isEqualTo("1"));
        forEach(application -> {
            if (application.clients() == Clients.NETFLIX) {
                send(application, "POST", "/actuator/refresh");
            }
            assertThat(send(application, "GET", "/greeting")).isEqualTo(greeting(application) + " Köln");
        });
        forEach(application -> {
            refreshAgainIfStuck(application);
            assertHealthy(application);
        });
        assertAllCallEachOther();
    }

    /** At a refresh Netflix's client says DOWN and then UP. Now and then another of its threads puts DOWN back, for good. */
    private void refreshAgainIfStuck(Application application) throws IOException, InterruptedException {
        Instance instance = members.cluster().client().registry().get(application.name()).instances().getFirst();
        if (application.clients() == Clients.NETFLIX && instance.status() == InstanceStatus.DOWN
                && instance.statusSince().isBefore(Instant.now().minusSeconds(3))) {
            System.out.println(application.name() + " stays DOWN after a refresh, and gets another");
            send(application, "POST", "/actuator/refresh");
        }
    }

    private void assertAllCallEachOther() {
        forEach(caller -> {
            assertHealthy(caller);
            assertThat(send(caller, "GET", "/actuator/health")).contains("\"UP\"");
            for (Application called : running.keySet()) {
                assertThat(send(caller, "GET", "/call/" + called.name())).isEqualTo(greeting(called) + " Köln");
            }
        });
    }

    private void assertHealthy(Application application) {
        List<Instance> instances = members.cluster().client().registry().get(application.name()).instances();
        assertThat(instances).as("%s", instances).extracting(Instance::status).containsExactly(InstanceStatus.UP);
    }

    private void configure(Application application) throws InterruptedException {
        if (application.clients() == Clients.CONSUL) {
            members.put("config/" + application.name() + "/greeting/text", greeting(application));
        } else {
            members.publish(application.name(), "greeting.text=" + greeting(application));
        }
    }

    private String greeting(Application application) {
        return application.name() + " in round " + round;
    }

    /** Waits until something holds for each application; a failure shows the end of that one's output. */
    private void forEach(ThrowingConsumer<Application> assertion) {
        running.forEach((application, process) -> {
            try {
                await(application.name()).atMost(PATIENCE).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(300))
                        .ignoreExceptions().untilAsserted(() -> assertion.accept(application));
            } catch (ConditionTimeoutException e) {
                List<String> lines = process.output().lines().filter(line -> !line.startsWith("\t")).toList();
                throw new AssertionError(e.getMessage() + "\n"
                        + String.join("\n", lines.subList(Math.max(0, lines.size() - 40), lines.size())), e);
            }
        });
    }

    private String send(Application application, String method, String path) throws IOException, InterruptedException {
        HttpResponse<String> answer = http.send(
                HttpRequest.newBuilder(running.get(application).address().resolve(path)).timeout(PATIENCE)
                        .header("Content-Type", "application/json").method(method, BodyPublishers.noBody()).build(),
                BodyHandlers.ofString());
        assertThat(answer.statusCode()).as("%s: %s", path, answer.body()).isEqualTo(200);
        return answer.body();
    }
}
