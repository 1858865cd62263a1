package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.config.load.RosterConfigInvalidException;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import java.time.Duration;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.EnableAutoConfiguration;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Configuration;
import org.springframework.core.env.Environment;

/** An application that may not read some of the items that it imports, or their secrets. */
@ExtendWith(OutputCaptureExtension.class)
class DeniedItemsTest {
    private static final String GRANT = "bin/roster access grant default --to=application:default:orders --role=reader"
            + " --on=items/orders-prod";

    @RegisterExtension
    final Applications applications = new Applications().with("spring.profiles.active", "prod")
            .with("roster.config.timeout", "60s").with("roster.discovery.port", "1")
            .with("roster.discovery.instance-id", "one").with("roster.discovery.ttl", "1s");

    private final FakeRoster roster = applications.roster().publish("application", "a: shared\nb: shared\nc: shared")
            .publish("application-prod", "b: shared-prod\nc: shared-prod").publish("orders", "c: own\nd: own")
            .publish("orders-prod", "d: own-prod");

    private ConfigurableApplicationContext run(String location) {
        return applications.run(WebApplicationType.NONE, Application.class, "--spring.config.import=" + location);
    }

    private static String values(Environment environment) {
        return environment.resolvePlaceholders("${a} ${b} ${c} ${d}");
    }

    private static void soon(ThrowingRunnable assertion) {
        await().atMost(Duration.ofSeconds(60)).ignoreExceptions().untilAsserted(assertion);
    }

    @Test
    void startsWithItsCopiesOfDeniedItemsAndRefreshesThemWhenTheyAreGranted(CapturedOutput output) {
        run("roster:").close();
        int callsBefore = roster.calls().size();
        roster.deny("application-prod", true).deny("orders-prod", true).publish("orders-prod", "d: later");

        Environment environment = run("optional:roster:").getEnvironment();

        assertThat(values(environment)).isEqualTo("shared shared-prod own own-prod");
        assertThat(output).contains(GRANT).doesNotContain("Roster is unreachable");
        soon(() -> assertThat(roster.instanceJson("orders", "one"))
                .contains("\"roster.config.denied\":\"application-prod,orders-prod\""));
        soon(() -> assertThat(roster.reports()).isNotEmpty());
        roster.publish("application", "a: changed\nb: shared\nc: shared");
        soon(() -> assertThat(values(environment)).isEqualTo("changed shared-prod own own-prod"));

        roster.deny("application-prod", false).deny("orders-prod", false);
        soon(() -> assertThat(values(environment)).isEqualTo("changed shared-prod own later"));
        soon(() -> assertThat(roster.instanceJson("orders", "one")).doesNotContain("roster.config.denied"));
        assertThat(roster.calls().stream().skip(callsBefore))
                .noneMatch(call -> call.startsWith("DELETE") || call.endsWith("/drain"));
    }

    @Test
    void keepsAnItemWhoseGrantIsRevokedAndGoesOnWithTheOthers(CapturedOutput output) {
        ConfigurableApplicationContext context = run("roster:");

        roster.deny("orders-prod", true).publish("application", "a: changed");

        soon(() -> assertThat(values(context.getEnvironment())).isEqualTo("changed shared-prod own own-prod"));
        soon(() -> assertThat(roster.instanceJson("orders", "one"))
                .contains("\"roster.config.denied\":\"orders-prod\""));

        context.close();
        roster.publish("application", "a: later");

        assertThat(values(run("roster:").getEnvironment())).isEqualTo("later shared-prod own own-prod");
        assertThat(output).contains("is the last good copy, version 1", GRANT);
    }

    @ParameterizedTest
    @ValueSource(strings = {"roster:", "optional:roster:", "optional:roster:orders-prod"})
    void doesNotStartWithoutADeniedItemAndNamesTheGrant(String location, CapturedOutput output) {
        roster.deny("orders-prod", true);

        assertThatThrownBy(() -> run(location)).hasMessageContaining("configuration 'orders-prod'");

        assertThat(output.getAll().substring(output.getAll().indexOf("Action:"))).contains(GRANT);
    }

    @Test
    void advisesATokenThatReadsSecrets(CapturedOutput output) {
        roster.publish("orders", "password: '{cipher}***'");

        assertThatThrownBy(() -> run("optional:roster:")).isInstanceOf(RosterConfigInvalidException.class);

        assertThat(output.getAll().substring(output.getAll().indexOf("Action:")))
                .contains("bin/roster app orders --secrets").doesNotContain("corrected version");
    }

    @Test
    void reportsThatAdviceWhenASecretIsPublishedLater() {
        run("optional:roster:");

        roster.publish("orders", "password: '{cipher}***'");

        soon(() -> assertThat(roster.reports()).anyMatch(report -> report.contains("bin/roster app orders --secrets")));
    }

    @Configuration(proxyBeanMethods = false)
    @EnableAutoConfiguration
    static class Application {}
}
