package dev.roster.spring.metadata;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.spring.testing.Contexts;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Supply of metadata: present, absent, disabled. Nothing is connected. */
class RosterMetadataAutoConfigurationTest {

    @TempDir
    Path lastGood;

    @Test
    void suppliesForAnApplicationThatImports() {
        Contexts.importing(lastGood).withPropertyValues("roster.config.refresh.enabled=false")
                .run(context -> assertThat(context).hasSingleBean(RosterMetadataAutoConfiguration.class));
    }

    @Test
    void suppliesNothingForAnApplicationThatDoesNot() {
        Contexts.of(lastGood).run(
                context -> assertThat(context).hasNotFailed().doesNotHaveBean(RosterMetadataAutoConfiguration.class));
    }

    @Test
    void suppliesNothingWhenSwitchedOff() {
        Contexts.importing(lastGood)
                .withPropertyValues("roster.config.refresh.enabled=false", "roster.config.metadata.enabled=false")
                .run(context -> assertThat(context).hasNotFailed()
                        .doesNotHaveBean(RosterMetadataAutoConfiguration.class));
    }
}
