package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.system.JavaProcess;
import dev.roster.system.Tools;
import dev.roster.system.console.Nginx;
import dev.roster.system.registry.Absences.Cause;
import dev.roster.system.walkthrough.SampleProcess;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/** Three members, with clients that connect directly, through nginx and through an agent. */
@Isolated
@Tag("long")
class CrashDetectionIT {
    private static final Duration PATIENCE = Duration.ofMinutes(3);
    private static final Duration SOAK = Duration.ofSeconds(Long.getLong("roster.soak.seconds", 60));
    private static final Duration PAUSE = Duration.ofSeconds(5);
    private static final int PROCESSES = 10;
    private static final int SHARED_SERVICES = 18;

    private enum Route {
        DIRECT, NGINX, AGENT
    }

    private enum Fault {
        MEMBER_RESTART, MEMBER_KILL, NGINX_RELOAD, NGINX_RESTART, AGENT_RESTART, AGENT_KILL, PAUSE
    }

    @TempDir
    private Path directory;

    private final int agentPort = FreePorts.next();
    private final List<JavaProcess> processes = new ArrayList<>();
    private RosterCluster cluster;
    private Nginx nginx;
    private JavaProcess agent;
    private String token;

    @BeforeEach
    void start() throws IOException {
        Path program = Tools.require("nginx");
        cluster = RosterCluster.start(3, _ -> {});
        token = cluster.client().security().issueToken(new TokenRequest("clients", Role.APPLICATION, null)).secret();
        // A proxy has an address of its own, and does not keep its old workers for the streams' whole hour.
        nginx = new Nginx(program, directory, cluster.addresses(), "worker_shutdown_timeout 2s;",
                "proxy_bind 127.0.0.2;");
        startAgent();
    }

    @AfterEach
    void stop() {
        processes.forEach(JavaProcess::close);
        agent.close();
        nginx.close();
        cluster.close();
    }

    @Test
    void aKilledProcessIsSuspectedOnEveryRouteAlsoWhileAMemberIsDown() throws Exception {
        List<JavaProcess> victims = new ArrayList<>();
        for (Route route : Route.values()) {
            victims.add(startClients(route, "victim", List.of("by-" + route)));
        }
        // Shows that nginx still runs when the stream of its other client closes.
        startClients(Route.NGINX, "neighbor", List.of("other"));
        startClients(Route.DIRECT, "survivor", List.of("by-DIRECT", "by-NGINX", "by-AGENT", "later"));

        for (Route route : Route.values()) {
            killAndExpectSuspicion(victims.get(route.ordinal()), "by-" + route);
        }
        cluster.followers().getFirst().kill();
        killAndExpectSuspicion(startClients(Route.DIRECT, "victim", List.of("later")), "later");
    }

    private void killAndExpectSuspicion(JavaProcess victim, String service) {
        waitFor(Duration.ofSeconds(2));
        assertThat(offered(cluster.client().registry().get(service))).hasSize(2);
        victim.close();
        Instant killed = Instant.now();
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(20))
                .until(() -> offered(cluster.client().registry().get(service)).equals(Set.of("survivor")));
        System.out.printf("%s: not offered %d ms after kill -9%n", service,
                Duration.between(killed, Instant.now()).toMillis());
        assertThat(cluster.client().registry().find(service, "victim")).as("suspected, not expired").isPresent();
    }

    /** 200 instances: services with one in each process, and those that have only two or one. */
    @Test
    void liveInstancesOutlastRestartsAndPauses() throws Exception {
        long seed = Long.getLong("roster.seed", new Random().nextLong());
        System.out.println("Seed (-Droster.seed): " + seed);
        Random random = new Random(seed);
        Map<String, Integer> sizes = new TreeMap<>();
        for (int i = 0; i < PROCESSES; i++) {
            List<String> services = new ArrayList<>(
                    IntStream.range(0, SHARED_SERVICES).mapToObj(n -> "shared-" + n).toList());
            services.addAll(List.of("pair-" + i / 2, "single-" + i));
            services.forEach(service -> sizes.merge(service, 1, Integer::sum));
            startClients(Route.values()[i / 2 % 3], "p" + i, services);
        }
        Map<String, Instant> registered = registrationTimes(sizes.keySet());
        assertThat(registered).hasSize(200);
        Absences absences = observe(sizes.keySet(), 200);

        Map<Fault, Integer> caused = new TreeMap<>();
        for (Instant end = Instant.now().plus(SOAK); Instant.now().isBefore(end);) {
            List<Fault> round = new ArrayList<>(List.of(Fault.values()));
            Collections.shuffle(round, random);
            for (Fault fault : round) {
                Instant began = Instant.now();
                cause(fault, random);
                absences.fault(fault, began);
                waitFor(Duration.ofMillis(2000 + random.nextInt(10_000)));
                caused.merge(fault, 1, Integer::sum);
            }
        }

        await().atMost(PATIENCE).untilAsserted(() -> assertThat(absences.offered()).isEqualTo(200));
        absences.of(Cause.values()).forEach(System.out::println);
        System.out.printf("%d s, faults %s; live instances were suspected %d times and expired %d times%n",
                SOAK.toSeconds(), caused, absences.of(Cause.SUSPECTED).size(), absences.of(Cause.EXPIRED).size());
        assertThat(absences.of(Cause.EXPIRED, Cause.EMPTY)).isEmpty();
        assertThat(registrationTimes(sizes.keySet())).as("none had to register again").isEqualTo(registered);
    }

    @Test
    void liveInstancesOutlastAnAgentRestartThatTakesLongerThanTheirTtl() throws Exception {
        startClients(Route.AGENT, "a", List.of("single", "pair"));
        startClients(Route.DIRECT, "b", List.of("pair"));
        Absences absences = observe(Set.of("single", "pair"), 3);
        Map<String, Instant> registered = registrationTimes(Set.of("single", "pair"));

        Instant began = Instant.now();
        agent.process().destroy();
        agent.awaitExit();
        System.out.printf("The agent stopped in %d ms%n", Duration.between(began, Instant.now()).toMillis());
        waitFor(Duration.ofSeconds(28));
        startAgent();
        absences.fault(Fault.AGENT_RESTART, began);
        // Until only heartbeats can have kept them.
        waitFor(Duration.ofSeconds(35));

        assertThat(absences.of(Cause.values())).isEmpty();
        assertThat(registrationTimes(Set.of("single", "pair"))).isEqualTo(registered);
    }

    @Test
    void instancesThatExpireWhileTheirKilledAgentIsDownReturnAndStay() throws Exception {
        List<String> services = IntStream.range(0, 20).mapToObj(n -> "shared-" + n).toList();
        startClients(Route.AGENT, "a", services);
        startClients(Route.AGENT, "b", services);
        Absences outage = observe(Set.copyOf(services), 40);
        cause(Fault.AGENT_RESTART, new Random(0));

        agent.close();
        await().atMost(PATIENCE).until(() -> outage.offered() < 40);
        startAgent();
        Instant back = Instant.now();
        await().atMost(PATIENCE).until(() -> outage.offered() == 40);
        System.out.printf("All were offered %d ms after the agent%n", Duration.between(back, Instant.now()).toMillis());
        Absences later = observe(Set.copyOf(services), 40);
        // Until only heartbeats can have kept them.
        waitFor(Duration.ofSeconds(45));

        assertThat(later.offered()).isEqualTo(40);
        assertThat(later.of(Cause.values())).isEmpty();
    }

    private Absences observe(Set<String> services, int instances) {
        Absences absences = new Absences();
        services.forEach(service -> cluster.client().watch().service(service, state -> absences.see(service, state)));
        await().atMost(PATIENCE).until(() -> absences.offered() == instances);
        return absences;
    }

    private void cause(Fault fault, Random random) throws Exception {
        RosterProcess member = cluster.members().get(random.nextInt(3));
        switch (fault) {
            case MEMBER_RESTART -> {
                member.stop();
                member.start().awaitReady();
            }
            case MEMBER_KILL -> {
                member.kill();
                member.start().awaitReady();
            }
            case NGINX_RELOAD -> signal("HUP", nginx.pid());
            case NGINX_RESTART -> {
                nginx.close();
                waitFor(Duration.ofMillis(random.nextInt(5000)));
                nginx.start();
            }
            case AGENT_RESTART -> {
                agent.process().destroy();
                agent.awaitExit();
                startAgent();
            }
            case AGENT_KILL -> {
                agent.close();
                startAgent();
            }
            case PAUSE -> {
                long pid = processes.get(random.nextInt(processes.size())).process().pid();
                signal("STOP", pid);
                waitFor(PAUSE);
                signal("CONT", pid);
            }
        }
    }

    private Map<String, Instant> registrationTimes(Set<String> services) {
        return services.stream().flatMap(service -> cluster.client().registry().get(service).instances().stream())
                .collect(Collectors.toMap(one -> one.service() + "/" + one.id(), Instance::registeredAt));
    }

    private static Set<String> offered(ServiceInstances service) {
        return service.instances().stream().filter(one -> one.status().isHealthy()).map(Instance::id)
                .collect(Collectors.toSet());
    }

    private JavaProcess startClients(Route route, String id, List<String> services) throws IOException {
        String addresses = switch (route) {
            case DIRECT -> members();
            case NGINX -> nginx.address().toString();
            case AGENT -> "http://127.0.0.1:" + agentPort;
        };
        JavaProcess process = startJava("connected", "-Xmx128m", "-cp", System.getProperty("java.class.path"),
                LiveClients.class.getName(), addresses, token, id, String.join(",", services));
        processes.add(process);
        return process;
    }

    private void startAgent() throws IOException {
        agent = startJava("The agent serves", "-Xmx384m", "-jar", SampleProcess.jar("registry-server").toString(),
                "agent", "--roster.agent.port=" + agentPort, "--roster.agent.servers=" + members());
    }

    private JavaProcess startJava(String ready, String... arguments) throws IOException {
        JavaProcess java = JavaProcess.start(Runtime.version().feature(), Files.createTempDirectory(directory, "java"),
                List.of(arguments));
        await().atMost(PATIENCE).until(() -> java.output().contains(ready) || !java.process().isAlive());
        assertThat(java.process().isAlive()).as(java::output).isTrue();
        return java;
    }

    private String members() {
        return cluster.addresses().stream().map(URI::toString).collect(Collectors.joining(","));
    }

    private static void signal(String name, long pid) throws IOException, InterruptedException {
        assertThat(new ProcessBuilder("kill", "-" + name, Long.toString(pid)).start().waitFor()).isZero();
    }

    private static void waitFor(Duration time) {
        await().pollDelay(time).atMost(time.plus(PATIENCE)).until(() -> true);
    }
}
