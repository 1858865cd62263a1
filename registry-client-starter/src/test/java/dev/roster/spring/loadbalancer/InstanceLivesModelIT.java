package dev.roster.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.test.RosterServerExtension;
import java.net.ConnectException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.BeanCreationException;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.health.contributor.Health;
import org.springframework.boot.health.contributor.HealthIndicator;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import tools.jackson.databind.JsonNode;

/**
 * Random publications (good, invalid, fatal at the start), deployments, replacements with empty disks, outages and drains, with a real
 * server and the starter. Each pod is an application context. {@code -Droster.seed} repeats the steps.
 */
@Tag("long")
class InstanceLivesModelIT {

    private static final long SEED = Long.getLong("roster.seed", System.nanoTime());
    private static final int STEPS = Integer.getInteger("roster.steps", 60);
    private static final List<String> ITEMS = List.of("application", "stock");
    private static final ConditionFactory SOON = await().atMost(Duration.ofSeconds(60))
            .pollInterval(Duration.ofMillis(100)).ignoreExceptions();

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    private static volatile boolean brokerDown;
    private static volatile boolean databaseDown;

    private final Random random = new Random(SEED);
    private final RosterClient admin = ROSTER.client();
    private final Map<Integer, ConfigurableApplicationContext> pods = new TreeMap<>();
    private final Set<Integer> drained = new HashSet<>();
    private final Map<String, Document> current = new HashMap<>();
    /** The versions of both items that some pod has served with, and the versions that brought a fatal value. */
    private final Set<List<String>> served = new HashSet<>();
    private final Set<String> fatal = new HashSet<>();
    private final List<String> steps = new ArrayList<>();
    private ConfigurableApplicationContext caller;
    private int lastPod;
    private int failedStarts;

    @TempDir
    private Path disks;

    /** Each item has a limit that a refresh validates, and a pool size that only a start does. */
    private record Document(long version, int limit, int pool) {}

    @AfterEach
    void stop() {
        pods.values().forEach(ConfigurableApplicationContext::close);
        Optional.ofNullable(caller).ifPresent(ConfigurableApplicationContext::close);
    }

    @Test
    void callersKeepAnInstanceAndEachRunsVersionsThatAreKnownOrReported() {
        System.out.println("Seed " + SEED);
        ITEMS.forEach(item -> publish(item, 1, 10));
        caller = run("--spring.application.name=web", "--roster.discovery.register=false",
                "--roster.client.last-good.enabled=false");
        for (int i = 0; i < 2; i++) {
            startPod();
        }
        for (int i = 0; i < STEPS; i++) {
            try {
                step();
                check();
            } catch (AssertionError | RuntimeException e) {
                throw new AssertionError("Seed " + SEED + ": " + steps + " leave " + current, e);
            }
        }
        System.out.printf("%d steps, %d pods, %d failed starts%n", STEPS, pods.size(), failedStarts);
    }

    private void step() {
        String item = ITEMS.get(random.nextInt(2));
        Document last = current.get(item);
        int pod = List.copyOf(pods.keySet()).get(random.nextInt(pods.size()));
        switch (random.nextInt(12)) {
            case 0 -> publish(item, 1 + random.nextInt(9), last.pool);
            case 1 -> publish(item, 1 + random.nextInt(9), 10 + random.nextInt(9));
            case 2 -> publish(item, -1, last.pool);
            case 3 -> publish(item, last.limit, last.pool < 10 ? last.pool : 3);
            case 4, 5, 6 -> replace(pod);
            case 7 -> List.copyOf(pods.keySet()).forEach(this::replace);
            case 8 -> {
                brokerDown = !brokerDown;
                steps.add("broker down: " + brokerDown);
            }
            case 9 -> startWithoutDatabase();
            default -> drain(pod);
        }
    }

    private void publish(String item, int limit, int pool) {
        Document last = current.get(item);
        long version = last == null ? 1 : last.version + 1;
        PublishRequest request = new PublishRequest(ConfigFormat.PROPERTIES,
                "marker.%1$s=%2$d\nlimits.%1$s=%3$d\npool.%1$s=%4$d".formatted(item, version, limit, pool), null);
        if (last == null) {
            admin.configs().create(item, request);
        } else {
            admin.configs().publish(item, last.version, request);
        }
        if (pool < 10 && last.pool >= 10) {
            fatal.add(item + " " + version);
        }
        current.put(item, new Document(version, limit, pool));
        steps.add(item + " " + current.get(item));
    }

    private void drain(int pod) {
        String path = "/namespaces/default/services/stock/instances/pod-" + pod + "/override";
        if (drained.remove(pod)) {
            admin.api().tell(ApiCall.delete(path));
        } else {
            admin.api().tell(ApiCall.put(path).body(Map.of("status", "draining")));
            drained.add(pod);
        }
        steps.add("drained: " + drained);
    }

    /** As a rolling update does: the old pod ends once the new one runs. */
    private void replace(int old) {
        steps.add("replace " + old);
        startPod();
        drained.remove(old);
        pods.remove(old).close();
    }

    /** After a start that a change has stopped, the next must succeed. */
    private void startPod() {
        RuntimeException last = null;
        for (int attempt = 0; attempt < 2; attempt++) {
            try {
                int pod = ++lastPod;
                pods.put(pod, launch(pod));
                check();
                return;
            } catch (BeanCreationException e) {
                failedStarts++;
                last = e;
                assertThat(blamed()).as("findings after a failed start").isNotEmpty();
            }
        }
        throw new AssertionError("The second start has failed too", last);
    }

    private void startWithoutDatabase() {
        steps.add("start without database");
        databaseDown = true;
        try {
            Set<String> before = blamed();
            assertThatThrownBy(() -> launch(++lastPod)).hasRootCauseInstanceOf(ConnectException.class);
            assertThat(before).containsAll(blamed());
        } finally {
            databaseDown = false;
        }
    }

    private ConfigurableApplicationContext launch(int pod) {
        return run("--spring.application.name=stock", "--spring.config.import=roster:",
                "--roster.discovery.instance-id=pod-" + pod, "--roster.discovery.port=" + pod,
                "--roster.client.last-good.directory=" + disks.resolve("pod-" + pod));
    }

    private static ConfigurableApplicationContext run(String... arguments) {
        return new SpringApplicationBuilder(Stock.class).web(WebApplicationType.NONE)
                .properties("roster.client.addresses=" + ROSTER.address(), "roster.client.username=admin",
                        "roster.client.password=" + ROSTER.adminPassword(),
                        "roster.discovery.host=127.0.0.1", "roster.discovery.drain=0s",
                        "roster.discovery.health.interval=200ms", "roster.config.metadata.enabled=false",
                        "spring.main.banner-mode=off")
                .run(arguments);
    }

    private void check() {
        // Reports take up to a second, and a health indicator counts after some checks.
        SOON.during(Duration.ofMillis(1500)).untilAsserted(() -> {
            assertThat(caller.getBean(DiscoveryClient.class).getInstances("stock")).extracting(ServiceInstance::getPort)
                    .as("what callers get").containsExactlyInAnyOrderElementsOf(
                            pods.keySet().stream().filter(pod -> !drained.contains(pod)).toList());
            pods.forEach(this::checkVersions);
        });
        pods.values().forEach(pod -> served.add(versions(pod)));
        assertThat(fatal).containsAll(blamed());
    }

    private void checkVersions(int pod, ConfigurableApplicationContext context) {
        for (String item : ITEMS) {
            Document document = current.get(item);
            long used = context.getEnvironment().getRequiredProperty("marker." + item, Long.class);
            JsonNode report = get("/configs/" + item + "/clients").path("named").values().stream()
                    .filter(client -> client.path("instance").asString("").equals("pod-" + pod)).findFirst()
                    .orElseThrow();
            assertThat(report.path("appliedVersion").asLong()).as("reported by pod %d", pod).isEqualTo(used);
            if (document.limit > 0) {
                assertThat(used).as("a valid version of %s on pod %d", item, pod).isEqualTo(document.version);
            } else {
                assertThat(report.path("errors").values()).as("rejection by pod %d", pod).isNotEmpty();
                assertThat(served.stream().map(versions -> versions.get(ITEMS.indexOf(item))))
                        .as("what neighbours of pod %d have run", pod).contains(Long.toString(used));
            }
        }
    }

    private static List<String> versions(ConfigurableApplicationContext pod) {
        return ITEMS.stream().map(item -> pod.getEnvironment().getProperty("marker." + item)).toList();
    }

    private Set<String> blamed() {
        return get("/overview").path("regressions").values().stream()
                .map(one -> one.path("item").asString() + " " + one.path("version").asLong())
                .collect(Collectors.toSet());
    }

    private JsonNode get(String path) {
        return admin.api().ask(ApiCall.get("/namespaces/default" + path), JsonNode.class);
    }

    @ConfigurationProperties("limits")
    static class Limits {

        public void setApplication(int limit) {
            setStock(limit);
        }

        public void setStock(int limit) {
            if (limit < 0) {
                throw new IllegalArgumentException("must not be negative");
            }
        }
    }

    record Pool() {}

    @EnableAutoConfiguration
    @EnableConfigurationProperties(Limits.class)
    static class Stock {

        @Bean
        HealthIndicator broker() {
            return () -> (brokerDown ? Health.down() : Health.up()).build();
        }

        @Bean
        Pool sharedPool(@Value("${pool.application:10}") int size) throws ConnectException {
            return ownPool(size);
        }

        @Bean
        Pool ownPool(@Value("${pool.stock:10}") int size) throws ConnectException {
            if (databaseDown) {
                throw new ConnectException("Connection refused");
            }
            if (size < 10) {
                throw new IllegalArgumentException("The maximum is below the initial size");
            }
            return new Pool();
        }
    }
}
