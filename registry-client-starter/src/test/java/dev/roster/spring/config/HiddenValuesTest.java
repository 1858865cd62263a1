package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.spring.testing.Applications;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** Any value of an item may be a secret, so a failure shows it neither in the log nor in a report. */
@ExtendWith(OutputCaptureExtension.class)
class HiddenValuesTest {
    @RegisterExtension
    final Applications applications = new Applications();

    @Test
    void aRejectedRefreshShowsNoValue(CapturedOutput output) {
        RosterConfigSource source = start("a: b").getBean(RosterConfigSource.class);
        List<String> documents = List.of("vault.pin: hush", "vault.pin: hu sh1", "port: hush2",
                "vault.login: ann:hush3",
                "key: hush4", "a: hush5\na: hush6", "logging.level.some: hush7");
        List<String> reported = new ArrayList<>();

        for (String document : documents) {
            applications.roster().publish("orders", document);
            await().atMost(LiveApplication.SOON)
                    .until(() -> output.getAll().split("was not applied", -1).length > reported.size() + 1);
            reported.add(source.reports().toString());
        }

        assertThat(Stream.concat(output.getAll().lines(), reported.stream()))
                .noneMatch(line -> line.matches("(?i).*hush.*"));
        assertThat(output).contains("vault.pin (configuration 'orders'", "IllegalStateException: cannot sign with ***",
                "HiddenValuesTest$Application.signer(", "found duplicate key a");
    }

    @Test
    void aFailedStartNamesThePropertyWithoutItsValue(CapturedOutput output) {
        assertThatThrownBy(() -> start("vault.pin: hush")).hasRootCauseInstanceOf(NumberFormatException.class);

        assertThat(output).doesNotContain("hush").contains("APPLICATION FAILED TO START",
                "vault.pin (configuration 'orders'", "expected int");
    }

    private ConfigurableApplicationContext start(String document) {
        applications.roster().publish("orders", document);
        return applications.run(WebApplicationType.NONE, Application.class, "--spring.config.import=roster:");
    }

    @ConfigurationProperties("vault")
    record Settings(int pin, String login) {
        Settings {
            if (login != null) {
                throw new IllegalArgumentException(login.substring(4).toUpperCase(Locale.ROOT) + " is too short");
            }
        }
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties(Settings.class)
    @Import(LiveApplication.Refresh.class)
    static class Application {
        @Bean
        @RefreshScope
        Runnable signer(@Value("${key:}") String key, @Value("${port:0}") int port) {
            if (!key.isEmpty()) {
                throw new IllegalStateException("cannot sign with " + key);
            }
            return () -> {};
        }
    }
}
