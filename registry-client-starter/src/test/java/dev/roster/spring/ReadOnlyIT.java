package dev.roster.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.GrayReleaseRequest;
import dev.roster.api.config.GrayStep;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.spring.coordination.Coordination;
import dev.roster.spring.coordination.LeaderElection;
import dev.roster.spring.metadata.RosterMetadataAutoConfiguration;
import dev.roster.spring.registration.RosterRegistration;
import dev.roster.spring.registration.RosterServiceRegistry;
import dev.roster.test.RosterServerExtension;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.discovery.DiscoveryClient;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import tools.jackson.databind.JsonNode;

/** A read-only application beside an ordinary one on the real server. The ordinary one shows what would be recorded. */
@Tag("e2e")
class ReadOnlyIT {
    private static final Duration SOON = Duration.ofSeconds(60);

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @Test
    void readsEverythingAndLeavesNoTrace() {
        RosterClient admin = ROSTER.client();
        admin.configs().create("application", new PublishRequest(ConfigFormat.YAML, "greeting: stable", null));
        admin.api().tell(ApiCall.post("/namespaces/default/configs/application/gray-releases").replacing(1)
                .body(new GrayReleaseRequest(null, ConfigFormat.YAML, "greeting: gray", null,
                        List.of(new GrayStep(null, null, null, 100, Duration.ofHours(1))), false, null, null, null)));

        try (ConfigurableApplicationContext laptop = run("laptop", true)) {
            LeaderElection first = laptop.getBean(Coordination.class).election("jobs");
            laptop.getBean(RosterServiceRegistry.class).register(laptop.getBean(RosterRegistration.class));
            DiscoveryClient discovery = laptop.getBean(DiscoveryClient.class);

            try (ConfigurableApplicationContext ordinary = run("ordinary", false)) {
                LeaderElection second = ordinary.getBean(Coordination.class).election("jobs");
                await().atMost(SOON).until(second::isLeader);
                assertThat(first.isLeader()).isFalse();
                assertThat(first.leader()).isPresent();

                assertThat(ordinary.getEnvironment().getProperty("greeting")).isEqualTo("gray");
                assertThat(laptop.getEnvironment().getProperty("greeting")).isEqualTo("stable");
                admin.configs().create("laptop", new PublishRequest(ConfigFormat.YAML, "colour: green", null));
                await().atMost(SOON).until(() -> "green".equals(laptop.getEnvironment().getProperty("colour")));

                await().atMost(SOON).until(() -> discovery.getInstances("ordinary").size() == 1);
                assertThat(get("services/ordinary/subscribers").get("acknowledging").asInt())
                        .as("whom a drain waits for").isZero();
                assertThat(get("services/ordinary/subscribers").get("subscribers")).isEmpty();
                assertThat(get("dependencies").toString()).doesNotContain("ordinary");

                await().atMost(SOON).until(() -> get("configs/application/clients").toString().contains("ordinary"));
                assertThat(get("configs/application/clients").get("clients").asInt()).isOne();
                assertThat(ordinary.getBeansOfType(RosterMetadataAutoConfiguration.class)).hasSize(1);
                assertThat(laptop.getBeansOfType(RosterMetadataAutoConfiguration.class)).isEmpty();
            }
        }

        await().atMost(SOON).untilAsserted(() -> assertThat(get("overview").get("findings").findParents("concern"))
                .as("services that have lost their last instance").extracting(one -> one.get("name").asString())
                .containsExactly("ordinary"));
        assertThat(admin.registry().find("laptop")).isEmpty();
    }

    private static JsonNode get(String path) {
        return Objects.requireNonNull(
                ROSTER.client().api().ask(ApiCall.get("/namespaces/default/" + path), JsonNode.class));
    }

    private static ConfigurableApplicationContext run(String name, boolean readOnly) {
        return SpringApplication.run(Application.class, "--spring.application.name=" + name,
                "--roster.client.read-only=" + readOnly, "--spring.main.web-application-type=none",
                "--spring.config.import=roster:", "--roster.config.timeout=30s",
                "--roster.client.addresses=" + ROSTER.address(),
                "--roster.client.token=" + ROSTER.issueToken(Role.EDITOR),
                "--roster.client.last-good.enabled=false", "--roster.discovery.host=127.0.0.1",
                "--roster.discovery.port=1", "--roster.discovery.drain=0s");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
