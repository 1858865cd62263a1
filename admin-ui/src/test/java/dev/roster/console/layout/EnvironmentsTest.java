package dev.roster.console.layout;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.environment.Environment;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class EnvironmentsTest {
    private static final Environments ALL = new Environments(List.of(of("default", 0), of("dev", 10),
            of("shop-test", 20), new Environment("pr-7", 40, false, Instant.EPOCH, List.of(), null, null, null, null),
            of("staging", 40), of("blue", 45), of("production", 50), of("shop-prod", 50)));

    private static Environment of(String name, int order) {
        return new Environment(name, order, false, null, List.of(), null, null, null, null);
    }

    @Test
    void prefersTheNextStage() {
        assertThat(ALL.nearest("production")).startsWith("blue", "staging", "dev").endsWith("pr-7")
                .doesNotContain("production");
        assertThat(ALL.nearest("blue")).startsWith("production");
    }

    @Test
    void staysWithTheSameProduct() {
        assertThat(ALL.nearest("shop-prod")).startsWith("shop-test");
    }

    @Test
    void aPreviewIsAStageOnlyOnItsOwnPages() {
        assertThat(ALL.family("dev")).containsExactly("dev", "staging", "blue", "production");
        assertThat(ALL.family("pr-7")).containsExactly("dev", "pr-7", "staging", "blue", "production");
    }
}
