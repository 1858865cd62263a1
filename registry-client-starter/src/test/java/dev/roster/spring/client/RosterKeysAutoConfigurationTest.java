package dev.roster.spring.client;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.client.KeyOperations;
import dev.roster.client.RosterClient;
import org.junit.jupiter.api.Test;
import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;

/** The keys as a bean: present, overridden, absent. Nothing is connected. */
class RosterKeysAutoConfigurationTest {
    private final ApplicationContextRunner application = new ApplicationContextRunner()
            .withConfiguration(AutoConfigurations.of(RosterKeysAutoConfiguration.class));
    private final RosterClient client = RosterClient.builder().address("http://127.0.0.1:1").build();

    @Test
    void areThoseOfTheClientIfThereIsOne() {
        application.run(context -> assertThat(context).doesNotHaveBean(KeyOperations.class));
        application.withBean(RosterClient.class, () -> client)
                .run(context -> assertThat(context).getBean(KeyOperations.class).isEqualTo(client.keys()));
    }

    @Test
    void makeWayForTheApplicationsOwn() {
        KeyOperations own = client.inNamespace("shared").keys();

        application.withBean(RosterClient.class, () -> client).withBean(KeyOperations.class, () -> own)
                .run(context -> assertThat(context).getBean(KeyOperations.class).isSameAs(own));
    }
}
