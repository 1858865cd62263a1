package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.system.JavaProcess;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two applications with Spring Cloud Consul behind an agent. The agent calls the health endpoint of one, which calls
 * the agent in turn. The other sends heartbeats.
 */
@Isolated
@Tag("long")
class AgentRestartIT {
    /** Longer than the agent's reports and the application's heartbeats last. */
    private static final Duration BEYOND_REPORTS = Duration.ofSeconds(20);

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private final ScheduledExecutorService observer = Executors.newSingleThreadScheduledExecutor();
    private final Set<String> failures = ConcurrentHashMap.newKeySet();
    private final List<AutoCloseable> started = new ArrayList<>();
    private final int agentPort = FreePorts.next();
    private RosterProcess server;
    private int serverPort;
    private String token;

    @AfterEach
    void stopAll() throws Exception {
        observer.shutdownNow();
        for (AutoCloseable program : started) {
            program.close();
        }
    }

    @Test
    void healthyServicesStayThroughARestartAndAReinstallation() throws Exception {
        RosterProcessBuilder builder = RosterProcess.builder().startTimeout(TestHost.PATIENCE);
        serverPort = ProtocolPorts.enable(builder).consul();
        server = builder.build();
        started.add(server);
        token = server.start().awaitReady().issueToken(Role.APPLICATION);
        JavaProcess agent = startAgent("first");
        SpringProcess called = startApplication("called", "4.1", "health-check-interval=5s");
        startApplication("beating", "3.5", "heartbeat.enabled=true").awaitReady();
        called.awaitReady();
        await().atMost(TestHost.PATIENCE).untilAsserted(() -> assertThat(failing()).isEmpty());
        var _ = observer.scheduleWithFixedDelay(() -> failures.addAll(failing()), 0, 200, TimeUnit.MILLISECONDS);

        stop(agent);
        agent = startAgent("first");
        assertHealthyFor(Duration.ofSeconds(5));

        stop(agent);
        assertHealthyFor(BEYOND_REPORTS);
        startAgent("empty");
        // Until after the time that the stopped agent has asked for.
        assertHealthyFor(Duration.ofSeconds(45));

        called.close();
        await().atMost(TestHost.PATIENCE)
                .untilAsserted(() -> assertThat(failing()).singleElement().asString().contains("service:called"));
    }

    private static void stop(JavaProcess agent) throws InterruptedException {
        agent.process().destroy();
        agent.awaitExit();
    }

    private void assertHealthyFor(Duration time) {
        await().during(time).atMost(TestHost.PATIENCE).failFast(() -> assertThat(failures).isEmpty()).until(() -> true);
    }

    private JavaProcess startAgent(String folder) throws IOException {
        JavaProcess agent = JavaProcess.start(Runtime.version().feature(),
                Files.createDirectories(directory.resolve("agent" + started.size())),
                List.of("-Xmx384m", "-jar", System.getProperty("roster.server.jar", ServerCommand.jar()), "agent",
                        "--roster.agent.servers=" + server.address(), "--roster.agent.port=0",
                        "--roster.agent.host=127.0.0.1", "--roster.agent.consul.enabled=true",
                        "--roster.agent.consul.port=" + agentPort,
                        "--roster.agent.consul.servers=http://127.0.0.1:" + serverPort,
                        "--roster.agent.token-file=" + Files.writeString(directory.resolve("token"), token),
                        "--roster.agent.cache.directory=" + directory.resolve(folder)));
        started.add(agent);
        await().atMost(TestHost.PATIENCE)
                .untilAsserted(() -> assertThat(agent.output()).contains("The agent serves http"));
        return agent;
    }

    private SpringProcess startApplication(String name, String line, String check) throws IOException {
        SpringProcess application = new Application(Application.Clients.CONSUL, line).start(directory.resolve(name),
                Stream.concat(Stream.of("spring.application.name=" + name, "greeting.text=Hello", "greeting.town=Bonn"),
                        Stream.of("host=127.0.0.1", "port=" + agentPort, "config.enabled=false",
                                "discovery.hostname=127.0.0.1", "discovery.acl-token=" + token,
                                "discovery.heartbeat.ttl=15s", "discovery." + check)
                                .map("spring.cloud.consul."::concat))
                        .toList());
        started.add(application);
        return application;
    }

    /** Returns why a lookup at the server would omit an application. */
    private List<String> failing() {
        return Stream.of("called", "beating").flatMap(service -> {
            List<String> checks = JsonMapper.shared().readTree(http.sendAsync(
                    HttpRequest
                            .newBuilder(URI.create("http://127.0.0.1:" + serverPort + "/v1/health/service/" + service))
                            .header("X-Consul-Token", token).build(),
                    BodyHandlers.ofString()).join().body()).path(0).path("Checks").valueStream()
                    .map(check -> check.path("Status").asString() + " " + check.path("CheckID").asString() + " of "
                            + service + ": " + check.path("Output").asString())
                    .toList();
            return checks.isEmpty()
                    ? Stream.of(service + " is not registered")
                    : checks.stream().filter(check -> !check.startsWith("passing"));
        }).toList();
    }
}
