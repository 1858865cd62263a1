package dev.roster.server.config.spring;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.config.format.DocumentError;
import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.config.spring.SpringStart.Verdict;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class SpringStartTest {

    @ParameterizedTest
    @CsvSource({"a, true", "b, false", "!a, false", "!b, true", "a & c, true", "a & b, false", "a | b, true",
            "b | d, false", "(a & c) | b, true", "a & (b | c), true", "!(a & b), true", "a&!b&c, true", "'b,c', true",
            "default, false"})
    void decidesByProfiles(String expression, boolean active) {
        assertThat(decide(condition("on-profile", expression), "a", "c").getLast())
                .isEqualTo(new Verdict(active, List.of(), null));
    }

    @Test
    void knowsTheDefaultProfileAndOtherWaysToWriteNames() {
        assertThat(decide(condition("on-profile", "default")).getLast().active()).isTrue();
        assertThat(decide(condition("onProfile", "prod")).getLast().active()).isFalse();
        assertThat(decide(condition("onProfile", "prod"), "prod").getLast().active()).isTrue();
        assertThat(decide(condition("on-profile", "[x, prod]"), "prod").getLast().active()).isTrue();
    }

    @Test
    void leavesOpenWhatOnlyTheApplicationKnows() {
        assertThat(decide(condition("on-cloud-platform", "kubernetes")).getLast())
                .isEqualTo(new Verdict(false, List.of("cloud platform kubernetes"), null));
        assertThat(decide(condition("on-cloud-platform", "none")).getLast().active()).isTrue();
        assertThat(decide(condition("on-profile", "${stage}"), "prod").getLast())
                .isEqualTo(new Verdict(false, List.of("${stage}"), null));
        assertThat(decide(condition("on-profile", "${stage:prod}"), "prod").getLast())
                .isEqualTo(new Verdict(true, List.of("${stage}"), null));
        assertThat(decide("env: prod\n" + condition("on-profile", "${env}"), "prod").getLast())
                .isEqualTo(new Verdict(true, List.of(), null));
        String both = condition("on-cloud-platform", "kubernetes") + "spring.config.activate.on-profile: prod\n";
        assertThat(decide(both).getLast()).as("no platform helps without the profile")
                .isEqualTo(new Verdict(false, List.of(), null));
    }

    @Test
    void reachesNothingOfTheServer(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(folder.resolve("malformed.yaml"), "a: [\n");
        String secret = "dev.roster.server.config.spring.secret";
        System.setProperty(secret, "prod");
        try {
            for (String location : List.of("file:" + file, "file:" + folder + "/none.yaml",
                    "classpath:application.yaml",
                    "classpath:/", "configtree:" + folder + "/", "env:PATH", "roster:", "documents:", "optional:file:/",
                    "http://127.0.0.1:1/", folder.toString())) {
                for (String name : List.of("import", "location", "additional-location")) {
                    String content = "a: 1\n---\nspring.config." + name + ": '" + location + "'\n";
                    assertThat(decide(content)).as(content).hasSize(2)
                            .allSatisfy(verdict -> assertThat(verdict).isEqualTo(new Verdict(true, List.of(), null)));
                }
            }
            for (String name : List.of(secret, "PATH", "path", "user.home", "systemProperties", "random.int")) {
                assertThat(decide(condition("on-profile", "!${" + name + "}"), "prod").getLast()).as(name)
                        .isEqualTo(new Verdict(true, List.of("${" + name + "}"), null));
                assertThat(new Placeholders(_ -> null).open("x${" + name + "}")).containsExactly(name);
            }
        } finally {
            System.clearProperty(secret);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"a & c | c", "(a", "a)", "& a", "a &", "!", "()", "${x:a & b | c}"})
    void refusesMalformedExpressionsWhereTheyAre(String expression) {
        String content = "a: 1\n---\nb: 1\nspring.config.activate.on-profile: '" + expression + "'\n";

        assertThat(SpringStart.firstFlaw(DocumentFormat.YAML, content)).hasValueSatisfying(flaw -> {
            assertThat(flaw.line()).isEqualTo(4);
            assertThat(flaw.column()).isEqualTo(1);
            assertThat(flaw.problem()).contains("malformed profile expression");
        });
        assertThat(decide(content)).extracting(Verdict::active).containsExactly(true, false);
        assertThat(decide(content).getLast().flaw()).isNotNull();
    }

    @Test
    void refusesWhatKeepsApplicationsFromStarting() {
        assertFlaw("a: 1\n---\nspring:\n  profiles: prod\na: 2\n", 4, 3, "spring.profiles");
        assertFlaw("spring:\n  profiles: [prod, eu]\n", 2, 14, "spring.profiles[0]");
        assertFlaw("spring.config.activate.on-cloud-platform: mars\n", 1, 1, "cloud-platform");
        assertFlaw("spring.config.activate:\n  on-cloud-platform: kubernetes\n  on-profile: a & b | c\n", 3, 3,
                "malformed");
        assertFlaw("spring.config.activate.on-profile: " + "(".repeat(100_000) + "a\n", 1, 1, "");
        assertFlaw("spring.config.activate.on-profile: " + "${".repeat(100_000) + "a\n", 1, 1, "expand beyond");
        StringBuilder laughs = new StringBuilder("spring.config.activate.on-profile: ${a0}\n");
        for (int i = 0; i < 40; i++) {
            laughs.append("a").append(i).append(": ${a").append(i + 1).append("}${a").append(i + 1).append("}\n");
        }
        assertFlaw(laughs + "a40: x\n", 1, 1, "expand beyond");
        assertThat(SpringStart.firstFlaw(DocumentFormat.PROPERTIES, "spring.profiles.active=prod\n")).isEmpty();
        assertThat(SpringStart.firstFlaw(DocumentFormat.TEXT, "spring.profiles=prod\n")).isEmpty();
    }

    @Test
    void saysWhyDocumentsFailTogetherAndLeavesTheRest() {
        String content = """
                a: 1
                ---
                spring.config.activate.on-profile: prod
                env: x
                ---
                spring.config.activate.on-profile: ${env}
                ---
                spring.config.activate.on-profile: eu
                """;

        assertThat(decide(content, "prod", "eu")).extracting(Verdict::active).containsExactly(true, true, false, true);
        List<Verdict> without = decide(content, "eu");
        assertThat(without).extracting(Verdict::active).containsExactly(true, false, false, true);
        assertThat(without.get(2).flaw()).extracting(DocumentError::line).isEqualTo(6);
        assertThat(without.get(2).flaw().problem()).contains("env");
    }

    @Test
    void boundsHowManyDocumentsAreAsked() {
        String one = "---\nspring.config.activate.on-profile: b\n";

        List<Verdict> verdicts = decide(one.repeat(SpringStart.MAX_DOCUMENTS + 2));

        assertThat(verdicts.get(SpringStart.MAX_DOCUMENTS - 1).flaw()).isNull();
        assertThat(verdicts.getLast().flaw()).isNotNull();
        assertFlaw(one.repeat(SpringStart.MAX_DOCUMENTS + 1), 2 * SpringStart.MAX_DOCUMENTS + 2, 1, "more than");
        assertThat(decide("---\na: 1\n".repeat(20_000))).hasSize(20_000).allMatch(Verdict::active);
    }

    @Test
    void hintsAtWhatHasNoEffect() {
        assertThat(LintWarnings.of(DocumentFormat.YAML,
                "a: 1\nspring:\n  profiles.active: prod\n  config.import: 'file:x'\n"))
                .extracting(DocumentError::line).containsExactly(3, 4);
        assertThat(LintWarnings.of(DocumentFormat.PROPERTIES, "a=1\n#---\n# production\nb=1\n# x\n#---\nc=1\n"))
                .extracting(DocumentError::line).containsExactly(2, 6);
        assertThat(LintWarnings.of(DocumentFormat.PROPERTIES, "a=1\n# x\n\n#---\nb=1\n# production\n")).isEmpty();
    }

    @Test
    void hintsAtBlanksAndColonsThatAreLetters() {
        assertThat(LintWarnings.of(DocumentFormat.YAML,
                "a: 1\nserver:\n  port:\u00a08080\n  name\uff1ax\nlist:\n- b:\u3000c\nok: 'x\u00a0y'\n"))
                .extracting(flaw -> flaw.line() + ":" + flaw.column()).containsExactly("3:7", "4:7", "6:4");
    }

    @Test
    void limitsTheHintsAtColons() {
        assertThat(LintWarnings.of(DocumentFormat.YAML, "a: |\n" + "  name\uff1ax\n".repeat(1000))).hasSize(20);
    }

    private static void assertFlaw(String content, int line, int column, String problem) {
        assertThat(SpringStart.firstFlaw(DocumentFormat.YAML, content)).hasValueSatisfying(flaw -> {
            assertThat(flaw.line()).as(flaw.toString()).isEqualTo(line);
            assertThat(flaw.column()).as(flaw.toString()).isEqualTo(column);
            assertThat(flaw.problem()).contains(problem);
        });
    }

    private static String condition(String name, String value) {
        return "a: 1\n---\na: 2\nspring.config.activate." + name + ": "
                + (value.startsWith("[") ? value : "'" + value + "'") + "\n";
    }

    private static List<Verdict> decide(String content, String... profiles) {
        return SpringStart.decide(SpringDocuments.load(DocumentFormat.YAML, content).documents(), List.of(profiles));
    }

    @Test
    void hintsAtNamesThatBindOnlyAsEnvironmentVariables() {
        assertThat(LintWarnings.of(DocumentFormat.PROPERTIES,
                "a=B_C\nSHOP_GREETING_TEXT=hello\nmap.EU_WEST=1\nDB_HOST=h\nurl=${DB_HOST}\n"))
                .singleElement().satisfies(hint -> {
                    assertThat(hint.line()).isEqualTo(2);
                    assertThat(hint.problem()).startsWith("SHOP_GREETING_TEXT is written like an environment variable");
                    assertThat(hint.expected()).isEqualTo("shop.greeting.text");
                });
        assertThat(LintWarnings.of(DocumentFormat.YAML, "SERVER_PORT: 1\nenv:\n  JAVA_OPTS: x\n")).hasSize(1);
        assertThat(LintWarnings.of(DocumentFormat.TEXT, "SERVER_PORT=1\n")).isEmpty();
    }
}
