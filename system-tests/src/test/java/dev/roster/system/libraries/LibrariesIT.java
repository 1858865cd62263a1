package dev.roster.system.libraries;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.client.ConfigOperations;
import dev.roster.system.Processes;
import dev.roster.system.Tools;
import dev.roster.system.libraries.Comparison.Observation;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * What plain Spring Cloud refreshes, Roster refreshes, and what the starter reports as in effect is in effect.
 *
 * <p>Each application runs twice: with the starter and a server, and without the starter on an imported file and
 * {@code /actuator/refresh}. Both get the same versions: one for each library, an invalid one, a valid one, and the
 * first one again.
 */
@Tag("compat")
class LibrariesIT {
    private static final String ITEM = "libraries";
    private static final String IN_ALL = "Logback Properties Derived RefreshScope Validation AspectJ Micrometer ";

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @TempDir
    Path directory;

    private final int redisPort = FreePorts.next();
    private @Nullable Process redis;
    private ServerSocket broker;
    private ConfigOperations configs;
    private long version;

    @Test
    void jpaOnBoot3() throws Exception {
        compare("jpa-3.5", "Hikari DatasourceMicrometer Hibernate Flyway Jasypt Security Caffeine SpringRetry Tracing");
    }

    /** Jasypt 4.0.4 does not start on Boot 4.2. */
    @Test
    @Tag("long")
    void jpaOnBoot4() throws Exception {
        compare("jpa-4.2", "Hikari DatasourceMicrometer Hibernate Flyway Cipher Security Kafka Resilience4j OpenFeign "
                + "Tracing OpenTelemetryAgent");
    }

    @Test
    @Tag("long")
    void myBatisOnBoot3() throws Exception {
        startRedis();
        compare("mybatis-3.5", "Druid Liquibase MyBatisPlus Cipher Decrypter Lettuce Session Kafka Quartz Resilience4j "
                + "OpenFeign Springdoc");
    }

    @Test
    @Tag("long")
    void myBatisOnBoot4() throws Exception {
        startRedis();
        compare("mybatis-4.2",
                "DynamicDatasource P6spy MyBatis Cipher Decrypter Redisson Session Caffeine Quartz Springdoc");
    }

    @BeforeEach
    void openBrokerPort() throws IOException {
        broker = new ServerSocket(0, 1000, InetAddress.getByName("127.0.0.1"));
    }

    private void startRedis() throws IOException {
        Path log = directory.resolve("redis-output");
        redis = new ProcessBuilder(Tools.require("redis-server").toString(), "--bind", "127.0.0.1", "--port",
                String.valueOf(redisPort), "--save", "").directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start();
        await().atMost(Instance.PATIENCE).untilAsserted(() -> assertThat(log).content().contains("Ready to accept"));
    }

    @AfterEach
    void stopServers() throws IOException {
        broker.close();
        if (redis != null) {
            Processes.kill(redis);
        }
    }

    private void compare(String module, String names) throws Exception {
        List<Library> libraries = Stream.of((IN_ALL + names).split(" ")).map(Library::named).toList();
        Program program = Program.compile(module, libraries, directory.resolve("classes"));
        String namespace = module.replace('.', '-');
        configs = ROSTER.client().inNamespace(namespace).configs();
        write(document(libraries, Set.of()));
        Comparison comparison = new Comparison(libraries);
        // Without this, every refresh of Spring Cloud 2025.0 fails on a wrapped pool. The starter does not get it.
        String skipPool = names.contains("Hikari") && module.endsWith("3.5")
                ? "spring.cloud.refresh.never-refreshable=dataSource"
                : "";
        try (Instance plain = start(program, false, "spring.config.import=file:" + file(), skipPool);
                Instance roster = start(program, true, "spring.config.import=roster:",
                        "roster.client.addresses=" + ROSTER.address(), "roster.client.namespace=" + namespace,
                        "roster.client.token=" + ROSTER.issueToken(Role.APPLICATION))) {
            for (Instance instance : List.of(plain, roster)) {
                instance.awaitStart();
                assertThat(instance.observe()).as("at the start").containsAllEntriesOf(atStart(libraries));
            }
            Set<Library> changed = new HashSet<>();
            for (Library library : libraries) {
                if (!library.rows().isEmpty()) {
                    changed.add(library);
                    applyValid(library.name(), libraries, changed, plain, roster, comparison);
                }
            }
            applyInvalid(libraries, plain, roster);
            changed.remove(Library.named("Properties"));
            applyValid("valid again", libraries, changed, plain, roster, comparison);
            applyValid("rollback", libraries, Set.of(), plain, roster, comparison);

            System.out.println(module + "\n" + comparison);
            assertThat(comparison.faults()).as(roster::output).isEmpty();
        }
    }

    private void applyValid(String step, List<Library> libraries, Set<Library> changed, Instance plain, Instance roster,
            Comparison comparison) throws Exception {
        write(document(libraries, changed));
        assertThat(plain.refresh()).as(plain::output).isTrue();
        JsonNode report = awaitVerdict(roster);
        if (report.path("applied").asLong(0) != version) {
            comparison.rejected(step, report.path("reason").asString(""));
        }
        comparison.judge(step, changed, new Observation(plain.observe(), roster.observe(), states(report)));
    }

    /** Roster keeps all of the version before. What Spring Cloud keeps depends on the order of the beans. */
    private void applyInvalid(List<Library> libraries, Instance plain, Instance roster) throws Exception {
        Map<String, String> before = roster.observe();
        write(document(libraries, Set.of()).replace("shop.limit: 5", "shop.limit: many"));
        assertThat(plain.refresh()).isFalse();
        assertThat(awaitVerdict(roster).path("rejected").asLong(0)).as(roster::output).isEqualTo(version);
        assertThat(roster.observe()).as("after a rejected version").containsAllEntriesOf(before);
    }

    private Instance start(Program program, boolean withStarter, String... settings) throws IOException {
        Path home = Files.createDirectory(directory.resolve(withStarter ? "roster" : "plain"));
        return new Instance(program, withStarter, home, Stream.concat(Stream.of(settings),
                Stream.of("redis-port=" + redisPort, "kafka-port=" + broker.getLocalPort())).toList());
    }

    private Path file() {
        return directory.resolve(ITEM + ".yaml");
    }

    private void write(String document) throws IOException {
        Files.writeString(file(), document);
        PublishRequest request = new PublishRequest(ConfigFormat.YAML, document, null);
        version = (version == 0 ? configs.create(ITEM, request) : configs.publish(ITEM, version, request)).version();
    }

    private JsonNode awaitVerdict(Instance roster) {
        return await().atMost(Instance.PATIENCE).pollDelay(Duration.ZERO).until(roster::report,
                item -> item.path("applied").asLong(0) == version || item.path("rejected").asLong(0) == version);
    }

    private static String document(List<Library> libraries, Set<Library> changed) {
        return libraries.stream().flatMap(library -> library.lines(changed.contains(library)))
                .collect(Collectors.joining("\n"));
    }

    private static Map<String, String> atStart(List<Library> libraries) {
        Map<String, String> shown = new HashMap<>();
        for (Library library : libraries) {
            shown.put(library.name() + ".active", "true");
            library.rows().forEach(row -> shown.put(row.probe(), row.first().shown()));
        }
        return shown;
    }

    private static Map<String, String> states(JsonNode report) {
        return report.path("properties").valueStream().collect(
                Collectors.toMap(one -> one.path("name").asString(), one -> one.path("state").asString()));
    }
}
