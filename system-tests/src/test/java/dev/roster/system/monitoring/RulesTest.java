package dev.roster.system.monitoring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** What can be said of the rules without a server. */
class RulesTest {
    private static final Path PAGE = Path.of("..", "docs", "operating", "monitoring.md");
    private static final Pattern SECTION = Pattern.compile("(?m)^### (Roster\\w+)\\n\\n[^#\\s]");
    private static final Pattern METRIC = Pattern
            .compile("\\b(?:up|(?:roster|http|process)_\\w+)\\b(\\{job=\"roster(?:-controller)?\")?");

    @Test
    void eachHasATestThatProvokesIt() {
        Stream<String> provoked = Stream
                .of(ClusterAlertsIT.class, LoneServerAlertsIT.class, ControllerAlertsIT.class, DivergenceAlertsIT.class)
                .flatMap(tests -> Arrays.stream(tests.getDeclaredMethods()))
                .filter(method -> method.isAnnotationPresent(Test.class))
                .map(method -> method.getAnnotation(Provokes.class)).filter(Objects::nonNull)
                .flatMap(claim -> Arrays.stream(claim.value()));

        assertThat(provoked).containsExactlyInAnyOrderElementsOf(Rules.names());
    }

    @Test
    void eachSaysWhatIsWrongAndLinksToWhatToDo() throws IOException {
        assertThat(Rules.all()).allSatisfy(rule -> {
            assertThat(rule.propertyNames()).containsExactly("alert", "expr", "for", "labels", "annotations");
            assertThat(rule.at("/labels/severity").asString()).isIn("critical", "warning");
            assertThat(rule.at("/annotations/summary").asString()).isNotBlank();
            assertThat(rule.at("/annotations/runbook_url").asString())
                    .isEqualTo(
                            "docs/operating/monitoring.md#" + rule.path("alert").asString().toLowerCase(Locale.ROOT));
        });
        assertThat(SECTION.matcher(Files.readString(PAGE)).results().map(section -> section.group(1)))
                .containsExactlyElementsOf(Rules.names());
    }

    @Test
    void eachSelectorBeginsWithTheJob() {
        assertThat(Rules.all()).allSatisfy(rule -> assertThat(METRIC.matcher(rule.path("expr").asString()).results())
                .as(rule.toString()).isNotEmpty().allMatch(metric -> metric.group(1) != null));
    }

    /** With the real hold times, and series that no test could wait for. */
    @Test
    void restartsAndChangesOfTheLeaderNeitherHideNorInventAnAlert() throws IOException, InterruptedException {
        Process promtool = new ProcessBuilder(Tools.require("promtool").toString(), "test", "rules",
                "src/test/resources/dev/roster/system/monitoring/restarts.yaml").redirectErrorStream(true).start();
        String output = new String(promtool.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(promtool.waitFor()).as(output).isZero();
    }
}
