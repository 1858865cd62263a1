package dev.roster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.coordination.CoordinationSession;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.client.ClaimKind;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.spring.coordination.Coordination;
import dev.roster.spring.coordination.RosterLock;
import dev.roster.test.RosterServerExtension;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;

/** An application that was configured for the first release starts with today's starter, and is what it says there. */
@Tag("compat")
class ReleasedPropertiesIT {
    private static final Duration SOON = Duration.ofSeconds(30);

    /** They say where the server of this test is, or exclude one of the others. */
    private static final Set<String> LEFT_OUT = Set.of("roster.client.addresses", "roster.client.token",
            "roster.client.token-file", "roster.client.username", "roster.client.password", "roster.client.proxy",
            "roster.client.ssl-bundle", "roster.client.last-good.directory", "roster.discovery.network-interface");

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension().withSystemProperties();

    @TempDir
    Path lastGood;

    @Test
    void startsAnApplicationThatWasConfiguredThen() throws IOException {
        Properties settings = new Properties();
        try (InputStream file = resource("/released/d517db3.properties")) {
            settings.load(file);
        }
        assertSaysAll(settings.stringPropertyNames());
        RosterClient admin = ROSTER.client().inNamespace("old");
        admin.configs().create("old-settings", new PublishRequest(ConfigFormat.YAML, "greeting: hello", null));
        settings.putAll(Map.of("spring.application.name", "shop", "server.port", "0", "spring.main.banner-mode", "off",
                "spring.config.import", "roster:", "roster.client.last-good.directory", lastGood.toString(),
                "management.endpoint.health.probes.enabled", "true"));
        SpringApplication application = new SpringApplication(Application.class);
        application.setDefaultProperties(settings);

        try (ConfigurableApplicationContext shop = application.run()) {
            assertThat(shop.getEnvironment().getProperty("greeting")).isEqualTo("hello");
            await().atMost(SOON).until(() -> admin.registry().find("old-shop", "i1").map(Instance::status)
                    .filter(InstanceStatus.UP::equals).isPresent());
            assertIsWhatItSays(admin.registry().get("old-shop", "i1"));
            await().atMost(SOON).until(() -> admin.configs().adoption("old-settings").applied() == 1);
            assertHoldsLocks(shop.getBean(Coordination.class));
        }

        assertThat(admin.registry().find("old-shop", "i1")).isEmpty();
    }

    private static InputStream resource(String name) {
        return Objects.requireNonNull(ReleasedPropertiesIT.class.getResourceAsStream(name), name);
    }

    private static void assertSaysAll(Set<String> said) throws IOException {
        Set<String> unsaid = new TreeSet<>();
        try (InputStream file = resource("/released/d517db3.txt")) {
            new String(file.readAllBytes(), StandardCharsets.UTF_8).lines()
                    .dropWhile(line -> !line.equals("properties"))
                    .skip(1).takeWhile(line -> line.startsWith(" ")).map(line -> line.strip().split(" ")[0])
                    .filter(name -> said.stream().noneMatch(one -> one.equals(name) || one.startsWith(name + ".")))
                    .forEach(unsaid::add);
        }
        assertThat(unsaid).isEqualTo(new TreeSet<>(LEFT_OUT));
    }

    private static void assertIsWhatItSays(Instance instance) {
        assertThat(instance.host()).isEqualTo("127.0.0.1");
        assertThat(instance.port()).isEqualTo(9090);
        assertThat(instance.secure()).isTrue();
        assertThat(instance.ports()).containsEntry("grpc", 9092);
        assertThat(instance.ttl()).isEqualTo(Duration.ofSeconds(21));
        assertThat(instance.zone()).isEqualTo("east");
        assertThat(instance.tags()).containsExactlyInAnyOrder("fast", "cheap");
        assertThat(instance.weight()).isEqualTo(3);
        assertThat(instance.metadata()).containsEntry("team", "blue").containsEntry("management.port", "9091");
    }

    private static void assertHoldsLocks(Coordination coordination) {
        RosterClient admin = ROSTER.client().inNamespace("old-locks");
        RosterLock lock = coordination.lock("door");
        lock.lock();
        assertThat(admin.coordination().claims(ClaimKind.LOCK, "door").claims()).hasSize(1);
        List<CoordinationSession> sessions = admin.coordination().sessions(PageRequest.first()).items();
        assertThat(sessions).singleElement().satisfies(session -> {
            assertThat(session.name()).isEqualTo("then");
            assertThat(session.ttl()).isEqualTo(Duration.ofSeconds(16));
        });
        lock.unlock();
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
