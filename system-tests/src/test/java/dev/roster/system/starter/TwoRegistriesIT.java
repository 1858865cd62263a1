package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.security.Role;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterServerExtension;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The starter beside the Spring Cloud clients of Eureka, Consul and Nacos, with all Actuator endpoints exposed. A second
 * Roster stands in for the old registry. Spring Cloud Alibaba has no release for Boot 4.2.
 */
@Tag("long")
@Execution(ExecutionMode.SAME_THREAD)
class TwoRegistriesIT {
    private static final int EUREKA_PORT = FreePorts.next();
    private static final int CONSUL_PORT = FreePorts.next();
    private static final int NACOS_PORT = FreePorts.nextPair(1000);

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @RegisterExtension
    static final RosterServerExtension OLD = new RosterServerExtension()
            .withProperty("roster.protocol.enabled", "eureka,consul,nacos")
            .withProperty("roster.protocol.anonymous-role", "editor")
            .withProperty("roster.protocol.eureka.port", Integer.toString(EUREKA_PORT))
            .withProperty("roster.protocol.consul.port", Integer.toString(CONSUL_PORT))
            .withProperty("roster.protocol.nacos.port", Integer.toString(NACOS_PORT));

    private static long version;

    enum Client {
        EUREKA("consul|cloud-config|starter-config", "eureka.client.register-with-eureka",
                "eureka.client.service-url.defaultZone=http://127.0.0.1:" + EUREKA_PORT + "/eureka/",
                "eureka.instance.hostname=127.0.0.1", "eureka.instance.ip-address=127.0.0.1", // As the manual advises: without it, a race in Eureka's client can leave it DOWN after a refresh.
                "eureka.client.healthcheck.enabled=true",
                "eureka.client.registry-fetch-interval-seconds=1",
                "eureka.instance.lease-renewal-interval-in-seconds=2",
                "eureka.client.instance-info-replication-interval-seconds=1"), CONSUL(
                        "eureka|netflix|cloud-config|starter-config|consul-config",
                        "spring.cloud.consul.discovery.register",
                        "spring.cloud.consul.host=127.0.0.1", "spring.cloud.consul.port=" + CONSUL_PORT,
                        "spring.cloud.consul.discovery.hostname=127.0.0.1",
                        "spring.cloud.consul.discovery.query-passing=true",
                        "spring.cloud.consul.discovery.heartbeat.enabled=true",
                        "spring.cloud.consul.discovery.heartbeat.ttl=6s"), NACOS("nacos-config",
                                "spring.cloud.nacos.discovery.register-enabled",
                                "spring.cloud.nacos.server-addr=127.0.0.1:" + NACOS_PORT,
                                "spring.cloud.nacos.discovery.ip=127.0.0.1",
                                "spring.cloud.nacos.discovery.fail-fast=false");

        private final String otherJars;
        private final String register;
        private final String properties;

        Client(String otherJars, String register, String... properties) {
            this.otherJars = otherJars;
            this.register = register;
            this.properties = String.join("\n", properties);
        }
    }

    enum RegisteredIn {
        BOTH, ROSTER, OLD
    }

    /** Their addresses are only chosen, never called. */
    @BeforeAll
    static void registerOtherServices() {
        OLD.client().registry().register("legacy", "1", at(1));
        ROSTER.client().registry().register("modern", "1", at(2));
        OLD.client().registry().register("twice", "1", at(3));
        ROSTER.client().registry().register("twice", "1", at(4));
        version = ROSTER.client().configs().create("mover", greeting("first")).version();
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
            EUREKA, 3.5, servlet,  BOTH
            EUREKA, 3.5, reactive, ROSTER
            EUREKA, 3.5, servlet,  OLD
            EUREKA, 4.2, reactive, BOTH
            EUREKA, 4.2, servlet,  ROSTER
            EUREKA, 4.2, reactive, OLD
            CONSUL, 3.5, reactive, BOTH
            CONSUL, 3.5, servlet,  ROSTER
            CONSUL, 3.5, reactive, OLD
            CONSUL, 4.2, servlet,  BOTH
            CONSUL, 4.2, reactive, ROSTER
            CONSUL, 4.2, servlet,  OLD
            NACOS,  4.0, servlet,  BOTH
            NACOS,  4.0, reactive, ROSTER
            NACOS,  4.0, servlet,  OLD
            """)
    void registersCallsAndRefreshes(Client client, String boot, String web, RegisteredIn where, @TempDir Path home)
            throws Exception {
        boolean inRoster = where != RegisteredIn.OLD;
        boolean inOld = where != RegisteredIn.ROSTER;
        try (Application mover = new Application(ROSTER, "default", "mover", BootLine.BOOT_4_2, home,
                jars(client, boot, web))) {
            mover.withFile("token", ROSTER.issueToken(Role.EDITOR))
                    .withFile("application.properties", client.properties)
                    .start("--management.endpoints.web.exposure.include=*", "--spring.main.web-application-type=" + web,
                            "--roster.discovery.order=-1", "--roster.discovery.register=" + inRoster,
                            "--" + client.register + "=" + inOld);

            awaitCallable(mover, inRoster, inOld);
            assertThat(mover.get("/injected")).containsIgnoringCase(client.name()).doesNotContain("Roster");
            awaitResponse(mover, "/choose/legacy", "127.0.0.1:1");
            awaitResponse(mover, "/choose/modern", "127.0.0.1:2");
            if (web.equals("servlet")) {
                assertThat(mover.get("/choose/twice")).isEqualTo("127.0.0.1:4");
            }

            if (inRoster) {
                setStatus(mover, client == Client.NACOS ? "DOWN" : "OUT_OF_SERVICE");
                awaitCallable(mover, false, false);
                setStatus(mover, "UP");
                awaitCallable(mover, true, inOld);
            }

            String text = "version after " + version;
            version = ROSTER.client().configs().publish("mover", version, greeting(text)).version();
            awaitResponse(mover, "/greeting", text);
            awaitCallable(mover, inRoster, inOld);

            mover.stop();
            awaitCallable(mover, false, false);
        }
    }

    /** Returns the jars of an application with the starter, and those that the client adds. */
    private static List<Path> jars(Client client, String boot, String web) throws IOException {
        Pattern unwanted = Pattern.compile(client.otherJars + "|spring-integration|"
                + (web.equals("servlet") ? "webflux|reactor-netty" : "webmvc|tomcat"));
        Map<Path, Path> byArtifact = new LinkedHashMap<>();
        for (String module : List.of("boot-lines/boot-" + boot,
                client == Client.NACOS ? "spring-cloud/alibaba" : "spring-cloud/clients/clients-" + boot)) {
            Stream.of(Files.readString(Path.of(module, "target/class-path")).split(File.pathSeparator)).map(Path::of)
                    .filter(jar -> !unwanted.matcher(jar.getFileName().toString()).find())
                    .forEach(jar -> byArtifact.putIfAbsent(jar.getParent().getParent(), jar));
        }
        List<Path> jars = new ArrayList<>(byArtifact.values());
        String other = System.getProperty("roster.starter.jars");
        return other == null ? jars : BootLine.withStarterFrom(Path.of(other), jars);
    }

    private static void awaitCallable(Application application, boolean inRoster, boolean inOld) {
        await().atMost(Application.PATIENCE).untilAsserted(() -> assertThat(
                List.of(isCallable(ROSTER.process(), application), isCallable(OLD.process(), application)))
                .as(() -> "callable in Roster and in the old registry\n" + application.output())
                .containsExactly(inRoster, inOld));
    }

    private static boolean isCallable(RosterProcess registry, Application application) {
        return registry.client().registry().find("mover").stream().flatMap(service -> service.instances().stream())
                .anyMatch(instance -> instance.port() == application.port() && instance.status().isHealthy());
    }

    private static void awaitResponse(Application application, String path, String expected) {
        await().atMost(Application.PATIENCE)
                .untilAsserted(() -> assertThat(application.get(path)).as(application::output).isEqualTo(expected));
    }

    private static void setStatus(Application application, String status) throws IOException, InterruptedException {
        try (HttpClient http = HttpClient.newHttpClient()) {
            HttpResponse<String> response = http.send(
                    HttpRequest.newBuilder(URI.create("http://" + application.id() + "/actuator/serviceregistry"))
                            .header("Content-Type", "application/json").timeout(Application.PATIENCE)
                            .POST(HttpRequest.BodyPublishers.ofString("{\"status\":\"" + status + "\"}")).build(),
                    HttpResponse.BodyHandlers.ofString());
            assertThat(response.statusCode()).as(application::output).isBetween(200, 299);
        }
    }

    private static InstanceRegistration at(int port) {
        return new InstanceRegistration("127.0.0.1", port, null, Duration.ofHours(1), null, null);
    }

    private static PublishRequest greeting(String text) {
        return new PublishRequest(ConfigFormat.YAML, "greeting: " + text, null);
    }
}
