package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.system.Tools;
import dev.roster.system.released.ReleasedServer;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.ToDoubleFunction;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A benchmark beside Eureka, Consul and the last release: one of two instances starts and is killed, while a third
 * application calls their service 20 times a second. Clients and servers have their default settings, except for two with
 * which a rival would go on offering the instance: Eureka's self-preservation is off, and Spring Cloud Consul's {@code
 * query-passing} is on. Only Roster checks credentials. The systems run side by side, but start one application at a
 * time. {@code -Droster.dead-instance.rounds} sets the number of kills.
 */
@Isolated
@Tag("long")
class DeadInstanceIT {
    private static final int ROUNDS = Integer.getInteger("roster.dead-instance.rounds", 3);
    private static final Path SOURCE = Path.of("spring-cloud/clients/Peer.java");
    private static final Duration PATIENCE = Duration.ofMinutes(10);
    private static final Duration CALL_INTERVAL = Duration.ofMillis(50);

    /** So many calls without a failure show that the load balancer has dropped the instance. */
    private static final int QUIET_CALLS = 100;

    @TempDir
    private Path directory;

    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final List<AutoCloseable> running = new CopyOnWriteArrayList<>();

    private record Contender(String name, List<Path> jars, List<String> properties) {}

    private record Round(double offeredSeconds, int failed, double firstRequestSeconds) {}

    @AfterEach
    void stop() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void everySystemDropsAKilledInstanceAndCallsANewOne() throws Exception {
        long seed = Long.getLong("roster.seed", new Random().nextLong());
        System.out.println("Seed (-Droster.seed): " + seed);
        ReleasedServer release = ReleasedServer.last();
        List<Contender> all = List.of(roster("Roster", RosterProcess.builder()),
                roster(release.toString(), RosterProcess.builder().serverJar(release.jar())), eureka(), consul());
        List<Callable<List<Round>>> runs = new ArrayList<>();
        for (Contender one : all) {
            start(one, "peer").awaitReady();
            URI caller = start(one, "caller").awaitReady().address();
            runs.add(() -> measure(one, caller, new Random(seed)));
        }
        List<Future<List<Round>>> results;
        try (ExecutorService threads = Executors.newCachedThreadPool()) {
            results = threads.invokeAll(runs);
        }

        System.out.println("System | offered after kill -9, s | failed requests | ready to first request, s");
        for (int i = 0; i < all.size(); i++) {
            List<Round> own = results.get(i).get();
            List<Round> roster = results.getFirst().get();
            System.out.printf("%s | %s | %s | %s%n", all.get(i).name(), figure(own, roster, Round::offeredSeconds),
                    figure(own, roster, Round::failed), figure(own, roster, Round::firstRequestSeconds));
            assertThat(own).as("the killed instance was in traffic").allMatch(round -> round.failed() > 0);
        }
    }

    private static String figure(List<Round> own, List<Round> roster, ToDoubleFunction<Round> field) {
        var values = own.stream().mapToDouble(field).summaryStatistics();
        return "%.2f (%.2f to %.2f), Roster's ratio %.3f".formatted(values.getAverage(), values.getMin(),
                values.getMax(), roster.stream().mapToDouble(field).average().orElseThrow() / values.getAverage());
    }

    private List<Round> measure(Contender system, URI caller, Random random) throws Exception {
        Map<String, Instant> firstServed = new ConcurrentHashMap<>();
        AtomicInteger failed = new AtomicInteger();
        AtomicInteger sinceFailure = new AtomicInteger();
        List<Round> rounds = new ArrayList<>();
        try (ScheduledExecutorService load = Executors.newSingleThreadScheduledExecutor()) {
            var calls = load.scheduleAtFixedRate(() -> {
                String port = get(caller.resolve("/call"));
                if (port.isEmpty()) {
                    failed.incrementAndGet();
                    sinceFailure.set(0);
                } else {
                    firstServed.putIfAbsent(port, Instant.now());
                    sinceFailure.incrementAndGet();
                }
            }, 0, CALL_INTERVAL.toMillis(), TimeUnit.MILLISECONDS);
            poll(() -> sinceFailure.get() >= QUIET_CALLS);
            while (rounds.size() < ROUNDS) {
                SpringProcess victim;
                synchronized (this) {
                    victim = start(system, "peer");
                    poll(() -> victim.output().contains(" running for "));
                }
                Instant ready = Instant.now();
                String port = Integer.toString(victim.address().getPort());
                poll(() -> firstServed.containsKey(port));
                // At any point between two heartbeats, checks or fetches.
                await().pollDelay(Duration.ofMillis(random.nextInt(30_000))).atMost(PATIENCE).until(() -> true);
                failed.set(0);
                victim.close();
                Instant killed = Instant.now();
                poll(() -> get(caller.resolve("/offered")) instanceof String ports && !ports.isEmpty()
                        && !ports.contains(port));
                double offered = seconds(killed, Instant.now());
                sinceFailure.set(0);
                poll(() -> sinceFailure.get() >= QUIET_CALLS);
                rounds.add(new Round(offered, failed.get(), seconds(ready, firstServed.get(port))));
            }
            calls.cancel(false);
        }
        return rounds;
    }

    private Contender roster(String name, RosterProcessBuilder builder) throws IOException {
        RosterProcess server = builder.build();
        running.add(server);
        server.start().awaitReady();
        return new Contender(name, jars("boot-lines/boot-4.1", "webflux|netty|integration"),
                List.of("roster.client.addresses=" + server.address(),
                        "roster.client.token=" + server.issueToken(Role.APPLICATION)));
    }

    private Contender eureka() throws IOException {
        SpringProcess server = SpringProcess.eurekaServer(directory, "eureka.server.enable-self-preservation=false");
        running.add(server);
        return new Contender("Eureka",
                jars("spring-cloud/clients/clients-4.1", "consul|validat|cloud-config|starter-config"),
                List.of("eureka.instance.hostname=127.0.0.1",
                        "eureka.client.service-url.defaultZone=" + server.awaitReady().address() + "/eureka/"));
    }

    private Contender consul() throws IOException {
        int port = FreePorts.next();
        Path settings = Files.writeString(directory.resolve("consul.json"), """
                {"disable_update_check": true, "bind_addr": "127.0.0.1",
                 "ports": {"http": %d, "server": %d, "serf_lan": %d, "serf_wan": -1, "dns": -1, "grpc": -1}}"""
                .formatted(port, FreePorts.next(), FreePorts.next()));
        Process agent = new ProcessBuilder(Tools.requireFromConda("consul", "consul").toString(), "agent", "-dev",
                "-config-file=" + settings).redirectErrorStream(true)
                .redirectOutput(directory.resolve("consul.log").toFile()).start();
        running.add(agent::destroyForcibly);
        poll(() -> get(URI.create("http://127.0.0.1:" + port + "/v1/status/leader")).contains(":"));
        return new Contender("Consul",
                jars("spring-cloud/clients/clients-4.1",
                        "eureka|netflix|cloud-config|starter-config|consul-config|httpclient5|httpcore5"),
                List.of("spring.cloud.consul.discovery.hostname=127.0.0.1", "spring.cloud.consul.host=127.0.0.1",
                        "spring.cloud.consul.port=" + port, "spring.cloud.consul.discovery.query-passing=true"));
    }

    private static List<Path> jars(String module, String except) throws IOException {
        Pattern others = Pattern.compile(except);
        return SpringProcess.jars(module).stream().filter(jar -> !others.matcher(jar.getFileName().toString()).find())
                .toList();
    }

    private SpringProcess start(Contender system, String name) throws IOException {
        List<String> properties = new ArrayList<>(system.properties());
        properties.add("spring.application.name=" + name);
        SpringProcess process = SpringProcess.start(SOURCE, "peer.Peer", system.jars(),
                Files.createTempDirectory(directory, name), properties);
        running.add(process);
        return process;
    }

    /** Returns the body of a successful response, else an empty text. */
    private String get(URI address) {
        try {
            HttpResponse<String> response = http.send(HttpRequest.newBuilder(address).timeout(PATIENCE).build(),
                    HttpResponse.BodyHandlers.ofString());
            return response.statusCode() == 200 ? response.body() : "";
        } catch (IOException e) {
            return "";
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return "";
        }
    }

    private static void poll(Callable<Boolean> condition) {
        await().atMost(PATIENCE).pollInterval(CALL_INTERVAL).until(condition);
    }

    private static double seconds(Instant from, Instant to) {
        return Math.max(0, Duration.between(from, to).toMillis()) / 1000.0;
    }
}
