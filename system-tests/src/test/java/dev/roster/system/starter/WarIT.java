package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import dev.roster.api.security.Role;
import dev.roster.system.JavaProcess;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** An application that is deployed as a WAR in a standalone Tomcat, with default settings. */
@Tag("e2e")
class WarIT {

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @TempDir
    Path directory;

    @AutoClose
    private final HttpClient http = HttpClient.newHttpClient();

    private final String namespace = "war-" + UUID.randomUUID();

    @Test
    void isReachedAndLeavesWhileTomcatStillServes() throws Exception {
        try (StandaloneTomcat tomcat = tomcat(BootLine.BOOT_4_2)) {
            tomcat.deploy("shop");
            tomcat.start(Runtime.version().feature());
            awaitOutput(tomcat, "Server startup in");
            awaitInstances(tomcat, "127.0.0.1:" + tomcat.port() + ":shop");
            assertThat(get(tomcat.port(), "/shop/call").get()).isEqualTo("200 " + tomcat.port() + "/shop");
            String actuator = instances().getFirst().metadata().get("management.context-path");
            assertThat(get(tomcat.port(), actuator + "/health").get()).startsWith("200").contains("UP");

            tomcat.stopByShutdownPort();
            tomcat.process().awaitExit();
            assertThat(leakedThreads(tomcat)).isEmpty();
            assertThat(tomcat.output())
                    .containsSubsequence("Starting ProtocolHandler", "Registered", "Deregistered",
                            "Pausing ProtocolHandler");
            assertThat(instances()).isEmpty();
        }
    }

    /** The line of Spring Boot 3.5 runs on Java 17 and stops by the shutdown port, the other one by SIGTERM. */
    @ParameterizedTest
    @EnumSource
    @Tag("long")
    void losesNoCallAndLeavesNoThread(BootLine line) throws Exception {
        boolean old = line == BootLine.BOOT_3_5;
        try (StandaloneTomcat tomcat = tomcat(line);
                Application caller = application(line, "caller");
                ExecutorService threads = Executors.newCachedThreadPool()) {
            String root = "127.0.0.1:" + tomcat.port();
            String shop = root + ":shop";
            String atRoot = "200 " + tomcat.port();
            String atShop = atRoot + "/shop";
            caller.start();
            awaitInstances(tomcat, caller.id());
            Set<String> responses = ConcurrentHashMap.newKeySet();
            AtomicBoolean calling = new AtomicBoolean(true);
            Future<?> calls = threads.submit(() -> {
                while (calling.get()) {
                    responses.add(get(caller.port(), "/call").get());
                    // Paces the calls, so that they leave the processors to the deployments.
                    Thread.sleep(10);
                }
                return null;
            });
            try {
                tomcat.deploy("ROOT");
                tomcat.deploy("shop");
                tomcat.start(old && JavaProcess.home(17).isPresent() ? 17 : Runtime.version().feature());
                awaitOutput(tomcat, "Server startup in");
                awaitInstances(tomcat, caller.id(), root, shop);
                awaitResponse(responses, atRoot);
                awaitResponse(responses, atShop);

                CompletableFuture<String> slow = get(tomcat.port(), "/shop/slow");
                awaitOutput(tomcat, "A slow request has begun");
                tomcat.undeploy("shop");
                assertThat(slow.get()).startsWith("200 finished");
                tomcat.undeploy("ROOT");
                awaitInstances(tomcat, caller.id());
                await().atMost(Application.PATIENCE).untilAsserted(() -> {
                    if (old) {
                        tomcat.jcmd("GC.run");
                    }
                    assertThat(tomcat.jcmd("Thread.print")).contains("\"main\"").doesNotContain("\"roster-",
                            "\"HttpClient-");
                });

                // Tomcat orders its listeners differently for a deployment while it runs.
                tomcat.deploy("shop");
                awaitResponse(responses, atShop);
                tomcat.reload("shop");
                awaitOutput(tomcat, "Reloading Context with name [/shop] is completed");
                awaitInstances(tomcat, caller.id(), shop);
                awaitResponse(responses, atShop);
                tomcat.undeploy("shop");
                tomcat.deploy("ROOT");
                awaitInstances(tomcat, caller.id(), root);
                awaitResponse(responses, atRoot);

                if (old) {
                    tomcat.stopByShutdownPort();
                } else {
                    tomcat.process().process().destroy();
                }
                tomcat.process().awaitExit();
            } finally {
                calling.set(false);
            }
            calls.get();
            assertThat(responses).as(tomcat::output).containsOnly("200 " + caller.port(), atRoot, atShop);
            assertThat(instances()).extracting(Instance::id).containsExactly(caller.id());
            assertThat(tomcat.output()).doesNotContain("ERROR", "SEVERE");
            assertThat(leakedThreads(tomcat)).isEmpty();
        }
    }

    /** Returns Tomcat's warnings, except for the threads of Reactor and of LoadBalancer's default cache. */
    private static List<String> leakedThreads(StandaloneTomcat tomcat) {
        return tomcat.output().lines().filter(line -> line.contains("appears to have started a thread"))
                .filter(line -> !line.matches(".*named \\[(boundedElastic-|pool-\\d+-thread-).*")).toList();
    }

    private Application application(BootLine line, String folder) throws IOException {
        return new Application(ROSTER, namespace, "market", line, directory.resolve(folder)).withFile("token",
                ROSTER.issueToken(Role.APPLICATION));
    }

    /** The WAR keeps the {@code server.port} of the embedded application, which has no effect in Tomcat. */
    private StandaloneTomcat tomcat(BootLine line) throws IOException {
        application(line, "tomcat").close();
        return new StandaloneTomcat(line, directory.resolve("tomcat"));
    }

    private List<Instance> instances() {
        return ROSTER.client().inNamespace(namespace).registry().find("market").map(found -> found.instances())
                .orElse(List.of());
    }

    private void awaitInstances(StandaloneTomcat tomcat, String... ids) {
        await().atMost(Application.PATIENCE).untilAsserted(() -> assertThat(instances()).as(tomcat::output)
                .extracting(Instance::id).containsExactlyInAnyOrder(ids));
    }

    private static void awaitOutput(StandaloneTomcat tomcat, String text) {
        await().atMost(Application.PATIENCE).untilAsserted(() -> assertThat(tomcat.output()).contains(text));
    }

    private static void awaitResponse(Set<String> responses, String expected) {
        responses.remove(expected);
        await().atMost(Application.PATIENCE).untilAsserted(() -> assertThat(responses).contains(expected));
    }

    private CompletableFuture<String> get(int port, String path) {
        return http
                .sendAsync(HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + port + path))
                        .timeout(Application.PATIENCE).build(), HttpResponse.BodyHandlers.ofString())
                .thenApply(response -> response.statusCode() + " " + response.body());
    }
}
