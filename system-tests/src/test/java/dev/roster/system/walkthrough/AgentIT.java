package dev.roster.system.walkthrough;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.security.Role;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.xbill.DNS.DClass;
import org.xbill.DNS.Message;
import org.xbill.DNS.Name;
import org.xbill.DNS.Record;
import org.xbill.DNS.Section;
import org.xbill.DNS.SimpleResolver;
import org.xbill.DNS.Type;

/**
 * A host with an agent whose servers are killed. Lookups, DNS and configuration go on, and an application with the starter begins
 * meanwhile without a copy of its own. It is printed what was asked, and how long after the servers' return all was current. With
 * {@code -Droster.agent.long=true} they are away for ten minutes; {@code -Droster.agent.members=3} makes them a cluster.
 */
@Tag("long")
class AgentIT {
    private static final Duration OUTAGE = Boolean.getBoolean("roster.agent.long")
            ? Duration.ofMinutes(10)
            : Duration.ofSeconds(3);
    private static final Duration START = Duration.ofSeconds(180);

    /** As long as it may take is 5 s; a machine that does much else takes longer, and what it took is printed. */
    private static final Duration BACK = Duration.ofSeconds(30);

    private static final String LOOKUP = "/api/v1/namespaces/default/services/db";
    private static final String ITEM = "/api/v1/namespaces/default/configs/orders";
    private static final HttpClient HTTP = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TempDir
    Path directory;

    private final int agentPort = FreePorts.next();
    private final int dnsPort = FreePorts.next();
    private final URI agentAddress = URI.create("http://127.0.0.1:" + agentPort);
    private final List<AutoCloseable> running = new ArrayList<>();
    private final Map<String, Integer> asked = new ConcurrentHashMap<>();
    private final Map<String, Integer> failed = new ConcurrentHashMap<>();
    private RosterClient admin;
    private String token = "";

    @AfterEach
    void endAll() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    private <T extends AutoCloseable> T keep(T one) {
        running.add(one);
        return one;
    }

    @Test
    void aHostGoesOnWhileItsServersAreAwayAndIsCurrentSoonAfterwards() throws Exception {
        RosterCluster cluster = keep(RosterCluster.start(Integer.getInteger("roster.agent.members", 1), _ -> {}));
        admin = cluster.client();
        token = cluster.members().getFirst().issueToken(Role.APPLICATION);
        admin.configs().create("orders", greeting("before"));
        registerDatabase("10.0.0.1");
        Path services = Files.createDirectory(directory.resolve("services"));
        Files.writeString(services.resolve("old.yaml"), "{service: local, id: old, port: 1}");
        Path files = Files.createDirectory(directory.resolve("files"));
        Files.writeString(files.resolve("db.yaml"),
                "template: db.ftl\nsyntax: text\nto: " + directory.resolve("db.txt"));
        Files.writeString(files.resolve("db.ftl"), "<#list service(\"db\") as one>${one.address}\n</#list>");
        JavaProcess agent = startAgent(cluster);
        SampleProcess first = startOrders();
        await("the host has all").atMost(START).ignoreExceptions()
                .until(() -> first.get("/greeting").equals("200 before")
                        && addresses().contains("10.0.0.1") && get(LOOKUP).statusCode() == 200
                        && get(ITEM).statusCode() == 200
                        && healthy("local").equals(List.of("old")));

        ScheduledExecutorService load = startLoad();
        cluster.members().forEach(RosterProcess::kill);
        long begun = System.nanoTime();
        first.kill();
        Files.delete(services.resolve("old.yaml"));
        Files.writeString(services.resolve("new.yaml"),
                "{service: local, id: new, port: " + agentPort + ", checks: [{tcp: {}}]}");
        SampleProcess second = startOrders();
        await("an application starts from the cache").atMost(START)
                .untilAsserted(() -> assertThat(second.get("/greeting")).isEqualTo("200 before"));
        await("the outage lasts").atMost(OUTAGE.plus(START)).until(() -> since(begun).compareTo(OUTAGE) >= 0);
        String age = get(ITEM).headers().firstValue("Age").orElseThrow();
        assertThat(get("/actuator/health").body()).contains("DEGRADED", "No server has responded since");

        cluster.members().forEach(RosterProcess::start);
        cluster.members().forEach(RosterProcess::awaitReady);
        long away = since(begun).toSeconds();
        Map<String, Long> took = comeBack(second);
        load.close();

        System.out.printf(
                "Servers away for %d s, last age %s s; asked %s, failed %s; milliseconds from their readiness until current: %s%n",
                away, age, new TreeMap<>(asked), failed, took);
        assertThat(asked).hasSize(3);
        assertThat(failed).as(agent::output).isEmpty();
        agent.process().destroy();
        agent.awaitExit();
        assertThat(admin.registry().find("local")).as("after a clean stop: %s", agent.output()).isEmpty();
        assertThat(agent.output()).doesNotContain(token, "ERROR", "\tat ");
    }

    private JavaProcess startAgent(RosterCluster cluster) throws IOException {
        Files.writeString(directory.resolve("token"), token);
        Files.writeString(directory.resolve("roster.yaml"), """
                roster:
                  agent:
                    servers: %s
                    token-file: token
                    services: services
                    files: files
                    dns: true
                  protocol.dns.port: %d
                """.formatted(cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(",")),
                dnsPort));
        JavaProcess agent = keep(JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-Xmx384m", "-jar", SampleProcess.jar("registry-server").toString(), "agent",
                        "--roster.agent.port=" + agentPort)));
        await("the agent starts").atMost(START)
                .until(() -> agent.output().contains("The agent serves") || !agent.process().isAlive());
        assertThat(agent.process().isAlive()).as(agent::output).isTrue();
        return agent;
    }

    /** Each on a port, and with a directory, of its own: it knows nothing of the one before. */
    private SampleProcess startOrders() throws IOException {
        Path own = Files.createTempDirectory(directory, "orders");
        return keep(SampleProcess.start("orders", FreePorts.next(), agentAddress, token, own,
                Map.of("ROSTER_CLIENT_LASTGOOD_DIRECTORY", own.toString())));
    }

    private ScheduledExecutorService startLoad() {
        ScheduledExecutorService load = keep(Executors.newScheduledThreadPool(3));
        Map<String, Callable<Boolean>> questions = Map.of("lookups", () -> get(LOOKUP).body().contains("10.0.0.1"),
                "DNS queries", () -> addresses().contains("10.0.0.1"), "config reads",
                () -> get(ITEM).body().contains("greeting"));
        questions.forEach((what, question) -> {
            var _ = load.scheduleWithFixedDelay(() -> {
                asked.merge(what, 1, Integer::sum);
                if (!holds(question)) {
                    failed.merge(what, 1, Integer::sum);
                }
            }, 0, 100, TimeUnit.MILLISECONDS);
        });
        return load;
    }

    private static boolean holds(Callable<Boolean> question) {
        try {
            return question.call();
        } catch (Exception e) {
            System.out.println("A question has failed: " + e);
            return false;
        }
    }

    /** Changes what the host knows; returns after how many milliseconds each was as it has to be. */
    private Map<String, Long> comeBack(SampleProcess orders) {
        long back = System.nanoTime();
        admin.configs().publish("orders", 1, greeting("after"));
        registerDatabase("10.0.0.2");
        Map<String, Callable<Boolean>> wanted = new LinkedHashMap<>();
        wanted.put("lookup", () -> get(LOOKUP).body().contains("10.0.0.2"));
        wanted.put("DNS", () -> addresses().contains("10.0.0.2"));
        wanted.put("config read", () -> get(ITEM).body().contains("after"));
        wanted.put("application's configuration", () -> orders.get("/greeting").equals("200 after"));
        wanted.put("application's registration",
                () -> admin.registry().find("orders").stream().flatMap(found -> found.instances().stream())
                        .anyMatch(one -> one.port() == orders.port()));
        wanted.put("folder's instances", () -> healthy("local").equals(List.of("new")));
        wanted.put("rendered file", () -> Files.readString(directory.resolve("db.txt")).contains("10.0.0.2"));
        Map<String, Long> took = new LinkedHashMap<>();
        await("all is current").atMost(BACK).pollInterval(Duration.ofMillis(50)).untilAsserted(() -> {
            wanted.forEach((what, reached) -> {
                if (!took.containsKey(what) && holds(reached)) {
                    took.put(what, since(back).toMillis());
                }
            });
            assertThat(took.keySet()).containsAll(wanted.keySet());
        });
        return took;
    }

    private static PublishRequest greeting(String text) {
        return new PublishRequest(ConfigFormat.YAML, "greeting:\n  text: " + text + "\n", null);
    }

    private void registerDatabase(String host) {
        admin.registry().register("db", host,
                new InstanceRegistration(host, 5432, null, Duration.ofHours(1), null, null));
    }

    private List<String> healthy(String service) {
        return admin.registry().find(service).stream().flatMap(found -> found.instances().stream())
                .filter(one -> one.status() == InstanceStatus.UP).map(Instance::id).toList();
    }

    /** Waits as long as the Java client would. */
    private HttpResponse<String> get(String path) throws IOException, InterruptedException {
        return HTTP.send(HttpRequest.newBuilder(agentAddress.resolve(path)).header("Authorization", "Bearer " + token)
                .timeout(Duration.ofSeconds(5)).build(), BodyHandlers.ofString());
    }

    private List<String> addresses() throws IOException {
        Message query = Message.newQuery(Record.newRecord(Name.fromString("db.service.consul."), Type.A, DClass.IN));
        return new SimpleResolver(new InetSocketAddress(InetAddress.getLoopbackAddress(), dnsPort)).send(query)
                .getSection(Section.ANSWER)
                .stream().map(Record::rdataToString).toList();
    }

    private static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
