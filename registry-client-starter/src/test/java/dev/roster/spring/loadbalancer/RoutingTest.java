package dev.roster.spring.loadbalancer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.cloud.client.ServiceInstance;
import org.springframework.cloud.client.loadbalancer.DefaultRequest;
import org.springframework.cloud.client.loadbalancer.LoadBalancerClient;
import org.springframework.cloud.client.loadbalancer.RequestData;
import org.springframework.cloud.client.loadbalancer.RetryableRequestContext;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpMethod;

/** Rules from their document to the chosen instance, with the real client and load balancer. */
class RoutingTest {
    private static final Duration SOON = Duration.ofSeconds(60);
    private static final String ITEM = "roster.routing.stock";

    @RegisterExtension
    final Applications applications = new Applications().with("roster.discovery.register", "false");
    private final FakeRoster roster = applications.roster();
    private LoadBalancerClient balancer;
    private int port;

    @BeforeEach
    void register() {
        instance("old-1", "east", "\"version\": \"1\"");
        instance("old-2", "east", "\"version\": \"1\"");
        instance("new-1", "west", "\"build.version\": \"2\", \"built\": \"2026-01-31\"");
        instance("new-2", "west", "\"version\": \"2\"");
    }

    private void instance(String id, String zone, String metadata) {
        roster.register("stock", id, "127.0.0.1", ++port, zone, metadata);
    }

    private ConfigurableApplicationContext start(String timeout) {
        ConfigurableApplicationContext context = applications.run(WebApplicationType.NONE, Application.class,
                "--spring.application.name=web", "--roster.discovery.zone=east",
                "--roster.discovery.lookup-timeout=" + timeout);
        balancer = context.getBean(LoadBalancerClient.class);
        return context;
    }

    private String choose(String header, String value) {
        return choose(header, value, null);
    }

    private String choose(String header, String value, ServiceInstance failed) {
        HttpHeaders headers = new HttpHeaders();
        headers.add(header, value);
        ServiceInstance chosen = balancer.choose("stock", new DefaultRequest<>(new RetryableRequestContext(failed,
                new RequestData(HttpMethod.GET, URI.create("http://stock"), headers, null, Map.of()))));
        return chosen == null ? "none" : chosen.getInstanceId();
    }

    private List<Integer> usersOfNewVersion() {
        return IntStream.range(0, 4000).filter(user -> choose("x-user", "u" + user).startsWith("new")).boxed().toList();
    }

    @Test
    void appliesTheFirstRuleThatMatchesAndHasInstances() {
        instance("drained", "east", "\"version\": \"3\", \"weight\": \"0\"");
        roster.publish(ITEM, """
                rules:
                  - {when: {callers: batch}, to: {version: "2"}}
                  - {when: {headers: {X-Case: strict}}, to: {version: "3"}, fallback: false}
                  - {when: {headers: {X-Case: beta}}, to: {version: "3"}}
                  - {when: {headers: {X-Case: [beta, b]}, callers: [web]}, to: {version: "2"}}
                  - {when: {headers: {X-Case: date}}, to: {metadata: {built: 2026-01-31}}}
                  - to: [{version: "3", percent: 99}, {version: "1", percent: 1}]
                """);
        start("60s");

        assertThat(choose("X-Case", "strict")).isEqualTo("none");
        assertThat(choose("X-Case", "date")).isEqualTo("new-1");
        List<String> alternating = Stream.of("beta", "other", "beta", "other").map(one -> choose("x-case", one))
                .toList();
        assertThat(alternating).containsExactlyInAnyOrder("new-1", "new-2", "old-1", "old-2");
        assertThat(alternating.get(0)).startsWith("new");
    }

    @Test
    void leavesItsZoneButNotItsSubsetToAvoidAnEjectedInstance() {
        instance("new-3", "east", "\"version\": \"2\"");
        roster.publish(ITEM, "canary: {version: '1'}");
        start("60s");

        for (int call = 0; call < 5; call++) {
            assertThatThrownBy(() -> balancer.execute("stock", chosen -> {
                throw new IOException(chosen.getInstanceId());
            })).hasMessage("new-3");
        }

        assertThat(List.of(choose("a", "b"), choose("a", "b"))).containsExactlyInAnyOrder("new-1", "new-2");
    }

    @Test
    void aRetryAndAnEjectionLeaveADeadSubsetUnlessItHasNoFallback() {
        instance("only", "east", "\"version\": \"3\"");
        roster.publish(ITEM, """
                rules:
                  - {when: {headers: {X-Case: strict}}, to: {version: "3"}, fallback: false}
                  - to: {version: "3"}
                """);
        start("60s");
        ServiceInstance only = balancer.choose("stock");

        assertThat(choose("a", "b", only)).startsWith("old");
        assertThat(choose("X-Case", "strict", only)).isEqualTo("only");

        for (int call = 0; call < 5; call++) {
            assertThatThrownBy(() -> balancer.execute("stock", chosen -> {
                throw new IOException(chosen.getInstanceId());
            })).hasMessage("only");
        }
        assertThat(choose("a", "b")).startsWith("old");
        assertThat(choose("X-Case", "strict")).isEqualTo("only");
    }

    @Test
    void leavesItsZoneForARetryAndRatherThanUseWeightZero() {
        instance("old-2", "east", "\"weight\": \"0\"");
        start("60s");
        assertThat(choose("a", "b", balancer.choose("stock"))).startsWith("new");

        roster.deregister("stock", "old-1");
        await().atMost(SOON).until(() -> !choose("a", "b").equals("old-1"));
        assertThat(choose("a", "b")).startsWith("new");
    }

    @Test
    void keepsUsersOnTheNewVersionWhileItsShareGrows() {
        String rules = "{\t\"rules\": [{\"sticky\": \"X-User\", \"to\": [{\"version\": \"2\", \"percent\": %d}]}]}";
        roster.publish(ITEM, "json", rules.formatted(5));
        start("60s");
        List<Integer> first = usersOfNewVersion();
        assertThat(first).hasSizeBetween(160, 240);

        roster.publish(ITEM, "json", rules.formatted(25));
        await().atMost(SOON)
                .untilAsserted(() -> assertThat(usersOfNewVersion()).hasSizeBetween(920, 1080).containsAll(first));

        roster.delete(ITEM);
        await().atMost(SOON).until(() -> usersOfNewVersion().isEmpty());
    }

    @Test
    void keepsTheLastValidRulesAlsoAfterARestartWithoutRoster() {
        roster.publish(ITEM, "rules: [{to: {version: '2'}}]");
        applications.with("spring.config.import", "optional:roster:");
        ConfigurableApplicationContext first = start("60s");
        assertThat(choose("a", "b")).startsWith("new");

        roster.publish(ITEM, "rules: [{mirror: true, to: {version: '1'}}]");
        instance("new-3", "east", "\"version\": \"2\"");
        await().atMost(SOON).until(() -> choose("a", "b").equals("new-3"));
        await().atMost(SOON).untilAsserted(() -> assertThat(roster.reports())
                .anyMatch(report -> report.contains("rules[0].mirror is unknown")
                        && report.contains("\"appliedVersion\":1")));
        first.close();
        roster.leave();
        applications.with("spring.config.import", "");
        start("0s");

        assertThat(List.of(choose("a", "b"), choose("a", "b"))).containsOnly("new-3");
    }

    @Test
    @Timeout(120)
    void callsWithoutRulesIfTheItemIsDenied() {
        roster.deny(ITEM, true);
        start("10m");

        assertThat(choose("a", "b")).startsWith("old");
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
