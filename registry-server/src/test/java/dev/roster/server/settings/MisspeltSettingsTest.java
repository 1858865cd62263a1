package dev.roster.server.settings;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** Where the default would send more, or less safely, than the operator meant, a name that is not known stops the start. */
class MisspeltSettingsTest {

    @EnableConfigurationProperties({NotificationProperties.class, TracingProperties.class, DiscoveryProperties.class})
    static class Settings {}

    @ParameterizedTest
    @CsvSource({"roster.notifications.receivers.chat.namespace", "roster.tracing.header-file",
            "roster.cluster.discovery.cafile-name"})
    void stopTheStartByName(String name) {
        ApplicationContextRunner server = new ApplicationContextRunner().withUserConfiguration(Settings.class)
                .withPropertyValues("roster.notifications.receivers.chat.url=https://chat.example.org/hook");

        server.run(context -> assertThat(context).hasNotFailed());
        server.withPropertyValues(name + "=x")
                .run(context -> assertThat(context).getFailure().rootCause().hasMessageContaining(name));
    }
}
