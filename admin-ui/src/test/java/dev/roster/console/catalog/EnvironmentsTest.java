package dev.roster.console.catalog;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

class EnvironmentsTest {
    private static final List<String> ALL = List.of("default", "dev", "production", "shop-prod", "shop-test",
            "staging");

    @Test
    void prefersTheNextStage() {
        assertThat(Environments.nearest("production", ALL)).startsWith("staging", "dev").doesNotContain("production");
        assertThat(Environments.nearest("staging", ALL)).startsWith("production");
    }

    @Test
    void staysWithTheSameProduct() {
        assertThat(Environments.nearest("shop-prod", ALL)).startsWith("shop-test");
    }
}
