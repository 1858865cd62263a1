package dev.roster.console.layout;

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

    @Test
    void ordersEnvironmentsAsAChangeGoesThroughThem() {
        List<String> all = List.of("prod", "shop-prod", "pre-prod", "dev", "default");
        assertThat(Environments.inOrder(all)).containsExactly("default", "dev", "pre-prod", "prod", "shop-prod");
        assertThat(Environments.family("dev", all)).containsExactly("dev", "pre-prod", "prod");
        assertThat(all).filteredOn(Environments::isProduction).containsExactly("prod", "shop-prod");
    }
}
