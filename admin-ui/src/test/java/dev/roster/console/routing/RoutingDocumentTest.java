package dev.roster.console.routing;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigFormat;
import dev.roster.internal.routing.RoutingDocument;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RoutingDocumentTest {
    private static final Map<String, Object> RULE = Map.of("to", Map.of("version", "1.10"));

    private static RoutingDocument yaml(String text) {
        return RoutingDocument.of(ConfigFormat.YAML, text).orElseThrow();
    }

    @Test
    void keepsTheLinesAndCommentsOfOtherRules() {
        String first = "# 😀\nrules:\n- when: {callers: web}\n  to:\n    version: 2026-01-31 # why\n";
        String last = "\n# the rest\n- to: {tags: arm}\n";

        assertThat(yaml(first + last).withNewRule(RULE)).contains(first + "- to: {version: '1.10'}\n" + last);
        assertThat(yaml(first + last).withRule(0, null)).contains("# 😀\nrules:\n" + last);
        assertThat(yaml(first).withCanary(Map.of("version", "2"))).contains(first + "canary: {version: '2'}\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"{rules: [{to: {tags: a}}]}", "rules: {to: {tags: a}}", "rules: [{to: {tags: a}}]"})
    void rewritesOtherLayoutsUnlessCommentsWouldBeLost(String text) {
        assertThat(yaml(yaml(text).withNewRule(RULE).orElseThrow()).rules().rules()).hasSize(2)
                .containsAll(yaml(text).rules().rules());
        assertThat(yaml(text + " # why").withNewRule(RULE)).isEmpty();
    }

    @Test
    void anAliasKeepsItsValueWhenItsAnchorIsRemoved() {
        String text = "rules:\n- to: &a {tags: arm}\n- to: *a\n";

        assertThat(yaml(text).withRule(0, null)).contains("rules:\n- to: {tags: arm}\n");
    }

    @Test
    void jsonStaysJson() {
        assertThat(RoutingDocument.of(ConfigFormat.JSON, "{\t}").orElseThrow().withNewRule(RULE).orElseThrow())
                .isEqualToIgnoringWhitespace("{\"rules\":[{\"to\":{\"version\":\"1.10\"}}]}");
    }
}
