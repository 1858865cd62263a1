package dev.roster.server.render;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.registry.InstanceStatus;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.yaml.snakeyaml.Yaml;

/** What templates can say, and what neither they nor the values in them can do. */
class FileTemplateTest {
    private static final Path SAMPLES = Path.of("../../../config-samples/rendered-files");
    private static final Duration PATIENCE = Duration.ofSeconds(30);

    private final GivenInputs inputs = new GivenInputs();

    @TempDir
    Path directory;

    @Test
    void theNginxSampleListsThoseToCallWithTheirShares() throws Exception {
        inputs.withUp("orders", "b", "fd00::7", 0.001).withUp("orders", "a", "10.0.0.1", 2000)
                .withUp("orders", "idle", "10.0.0.3", 0)
                .with(GivenInputs.instance("orders", "leaving", "10.0.0.4", InstanceStatus.DRAINING, 1, Map.of()));

        assertThat(sample("nginx")).endsWith("""
                upstream orders {
                    server 10.0.0.1:8080 weight=100;
                    server [fd00::7]:8080 weight=1;
                }
                """);
    }

    @Test
    void theHaproxySampleHasABackendForEachKey() throws Exception {
        inputs.withKey("routes/orders", "/it's here").withKey("routes/stock", "/stock")
                .withUp("orders", "orders-1", "10.0.0.1", 1);

        assertThat(sample("haproxy")).endsWith("""
                    use_backend orders if { path_beg -- '/it'\\''s here' }
                    use_backend stock if { path_beg -- '/stock' }

                backend orders
                    balance roundrobin
                    server orders-1 10.0.0.1:8080 weight 100

                backend stock
                    balance roundrobin
                """);
    }

    @Test
    void theEnvSampleHasAVariableForEachProperty() throws Exception {
        inputs.withItem("orders", ConfigFormat.YAML, "db:\n  hosts: [a]\n  max-size: 1000\n---\nlater: x\n")
                .withUp("inventory", "a", "10.0.0.1", 1).withUp("inventory", "b", "10.0.0.2", 1);

        assertThat(sample("env")).endsWith("""
                ORDERS_DB_HOSTS_0='a'
                ORDERS_DB_MAX_SIZE='1000'
                INVENTORY_ADDRESSES='10.0.0.1:8080,10.0.0.2:8080'
                MAINTENANCE='false'
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "a b", "it's", "$(echo x) `echo y` $HOME", "'$(echo x)' `echo y`", "ends with \\",
            "\"; echo x; \"", "ü #"})
    void aShellReadsWhatIsQuotedAsItWas(String value) throws Exception {
        inputs.withKey("k", value);
        String script = render(Syntax.ENV, "V=${quote(key('k'))}\n") + "printf %s \"$V\"";
        Path file = Files.writeString(directory.resolve("script"), script);

        Process shell = new ProcessBuilder("/bin/sh", file.toString()).redirectErrorStream(true).start();

        assertThat(new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).isEqualTo(value);
    }

    @Test
    void aValueCannotEndItsQuoteForNginx() throws Exception {
        inputs.withKey("k", "a\\\"; return 200");

        assertThat(render(Syntax.NGINX, "${quote(key('k'))}")).isEqualTo("\"a\\\\\\\"; return 200\"");
    }

    @Test
    void yamlReadsWhatIsQuotedAsItWas() throws Exception {
        inputs.withKey("k", "a\nadmin: \"true\"");

        assertThat(new Yaml().<Object>load(render(Syntax.YAML, "v: ${quote(key('k'))}")))
                .isEqualTo(Map.of("v", "a\nadmin: \"true\""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"a b", "a;", "a}", "a\"", "a'", "a#", "$a", "a\\", "a\nb", "`a`", "%a"})
    void refusesAValueThatCouldMeanSomething(String value) {
        inputs.withKey("k", value);

        assertThatThrownBy(() -> render(Syntax.NGINX, "\n${key('k')}")).hasMessageContainingAll("t.ftl, line 2",
                "quote(");
    }

    @ParameterizedTest
    @EnumSource(names = {"NGINX", "HAPROXY", "ENV", "TEXT"})
    void quotesNoLineBreakWhereLinesCount(Syntax syntax) {
        inputs.withKey("k", "hunter2\nADMIN=true");

        assertThatThrownBy(() -> render(syntax, "${quote(key('k'))}")).hasMessageContaining("line break")
                .hasMessageNotContaining("hunter2");
    }

    @ParameterizedTest
    @CsvSource({"NGINX,$http_authorization", "HAPROXY,%[env(KEY)]"})
    void quotesNothingThatIsExpandedWithinQuotes(Syntax syntax, String value) {
        inputs.withKey("k", value);

        assertThatThrownBy(() -> render(syntax, "${quote(key('k'))}")).hasMessageContaining("even within quotes");
    }

    @Test
    void namesTheInstanceWhoseValueIsRefusedAndCanLeaveItOut() throws Exception {
        inputs.with(GivenInputs.instance("s", "good", "h1", InstanceStatus.UP, 1, Map.of("path", "/a")))
                .with(GivenInputs.instance("s", "odd", "h2", InstanceStatus.UP, 1, Map.of("path", "/a; return 200")));

        assertThatThrownBy(() -> render(Syntax.NGINX, "<#list service('s') as i>${i.metadata.path}</#list>"))
                .hasMessageContaining("the instance 'odd' of 's'");
        assertThat(render(Syntax.NGINX,
                "<#list service('s') as i><#attempt>${i.host}${i.metadata.path};<#recover>-</#attempt></#list>"))
                .isEqualTo("h1/a;-");
    }

    @Test
    void writesAWholeDocumentOnlyWhenToldTo() throws Exception {
        inputs.withItem("site", ConfigFormat.TEXT, "a;\nb;\n");

        assertThat(render(Syntax.NGINX, "${config('site').content?no_esc}")).isEqualTo("a;\nb;\n");
    }

    @ParameterizedTest
    @ValueSource(strings = {"${properties('app').password}", "${quote(properties('app').password)}",
            "${config('app').content?no_esc}", "${quote(properties('app').password?url)}",
            "${quote(config('app').content?upper_case)}"})
    void neverWritesAMaskedSecret(String template) {
        inputs.withItem("app", ConfigFormat.YAML, "password: \"{cipher}***\"");

        assertThatThrownBy(() -> render(Syntax.ENV, template)).hasMessageContaining("may read the secrets");
    }

    @Test
    void saysWhatIsMissing() {
        assertThatThrownBy(() -> render(Syntax.TEXT, "${key('flags/dark')}"))
                .hasMessageContainingAll("line 1", "key(\"flags/dark\") is missing");
    }

    @Test
    void keepsValuesOutOfTheMessageOfAFailure() {
        inputs.withKey("k", "hunter2");

        assertThatThrownBy(() -> render(Syntax.TEXT, "${key('k')?number}")).hasMessageNotContaining("hunter2")
                .isInstanceOfSatisfying(RenderFailure.class, e -> assertThat(e.detail()).contains("hunter2"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"<#assign x = 'freemarker.template.SimpleHash'?new()>", "${service('s')?api.size()}",
            "${service('s')[0].getClass()}", "<#include '../outside' parse=false>", "<#include 'link' parse=false>"})
    void reachesNeitherJavaNorOtherFiles(String template) throws Exception {
        inputs.withUp("s", "a", "h", 1);
        Files.createSymbolicLink(folder().resolve("link"), Files.writeString(directory.resolve("outside"), "x"));

        assertThatThrownBy(() -> render(Syntax.TEXT, template)).isInstanceOf(RenderFailure.class);
    }

    @Test
    void endsWhatWouldNotEnd() throws Exception {
        assertThatThrownBy(() -> render(Syntax.TEXT, "<#list 1.. as i>" + "x".repeat(10_000) + "</#list>"))
                .hasMessageContaining("more than " + FileTemplate.MAX_CHARACTERS);
        assertThatThrownBy(() -> render(Syntax.TEXT, "<#macro m><@m/></#macro><@m/>"))
                .hasMessageContaining("calls itself");

        Files.writeString(folder().resolve("loop.ftl"),
                "<#list 1.. as i><#list 1.. as j><#assign x=j></#list></#list>");
        assertThatThrownBy(() -> template(Syntax.TEXT, "<#include 'loop.ftl'>").render(inputs, Duration.ofMillis(200)))
                .hasMessageContaining("stopped after its timeout");
    }

    @Test
    void givesUpARunThatDoesNotStopAndBeginsNoSecondBesideIt() throws Exception {
        CompletableFuture<Void> end = new CompletableFuture<>();
        inputs.withKey("k", "v").beforeEachKey(end::join);
        FileTemplate template = template(Syntax.TEXT, "${key('k')}");

        assertThatThrownBy(() -> template.render(inputs, Duration.ofMillis(500))).hasMessageContaining("stopped after");
        assertThatThrownBy(() -> template.render(inputs, PATIENCE)).hasMessageContaining("still runs");
        end.complete(null);

        await().ignoreExceptions().until(() -> template.render(inputs, PATIENCE).equals("v"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void byteOrderMarksAreNotWritten(String charset) throws Exception {
        Files.writeString(folder().resolve("t.ftl"), "\uFEFF# Grüße", Charset.forName(charset));
        Files.writeString(folder().resolve("t.YML"), "\uFEFFtemplate: t.ftl\r\nto: ../t\r\nsyntax: nginx\r\n",
                Charset.forName(charset));

        assertThat(DefinitionReader.readAll(folder()).getFirst().template().render(inputs, PATIENCE))
                .isEqualTo("# Grüße");
    }

    @ParameterizedTest
    @ValueSource(strings = {"t.ftl", "t.yaml"})
    void latin1IsRejectedWithFileAndPlace(String file) throws Exception {
        Files.writeString(folder().resolve(file), "# Grüße", StandardCharsets.ISO_8859_1);

        assertThatThrownBy(() -> DefinitionReader.readAll(folder()))
                .hasMessageContaining(file + " is not UTF-8: found the byte FC at line 1, column 5");
    }

    @Test
    void carriageReturnsDoNotBecomePartOfValues() throws Exception {
        assertThat(render(Syntax.ENV, "A=1\r\nB=2\rC=3\r\r\n")).isEqualTo("A=1\nB=2\nC=3\n");
        assertThat(render(Syntax.TEXT, "a\r\n")).isEqualTo("a\r\n");
    }

    @Test
    void twoNamesForOneVariableAreAnError() throws Exception {
        assertThat(render(Syntax.ENV, "${envName('db.url')} ${envName('db.url')}")).isEqualTo("DB_URL DB_URL");
        assertThatThrownBy(() -> render(Syntax.ENV, "${envName('db.url')} ${envName('db-url')}"))
                .hasMessageContainingAll("db.url", "db-url", "DB_URL");
    }

    private String sample(String name) throws Exception {
        return DefinitionReader.readAll(SAMPLES.resolve(name)).getFirst().template().render(inputs, PATIENCE);
    }

    private String render(Syntax syntax, String text) throws Exception {
        return template(syntax, text).render(inputs, PATIENCE);
    }

    private FileTemplate template(Syntax syntax, String text) throws Exception {
        Files.writeString(folder().resolve("t.ftl"), text);
        Files.writeString(folder().resolve("t.yaml"), "{template: t.ftl, to: ../t, syntax: " + syntax + "}");
        return DefinitionReader.readAll(folder()).getFirst().template();
    }

    private Path folder() throws Exception {
        return Files.createDirectories(directory.resolve("files"));
    }
}
