package dev.roster.server.cli;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.cli.admin.ManifestFolder;
import dev.roster.cli.command.Json;
import dev.roster.server.ServerTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** {@code apply} and {@code export} against a running server. NS in a text stands for the test's own name. */
class ApplyCommandTest extends ServerTest {

    private static final AtomicInteger NAMES = new AtomicInteger(100);
    /** In exported form. */
    private static final String SHOP = """
            version: 1
            namespaces:
              NS:
                quota:
                  items: 500
                  keyBytes: 5000000000
                publishRules:
                  reviewRequired: true
                  approvals: 2
                historyPolicy:
                  maxAge: 90d
                applications:
                  billing: {}
                  orders:
                    profiles:
                      - prod
                grants:
                  application:NS:orders:
                    - editor all/orders-*
                    - reader items
                services:
                  orders:
                    owner: Zoë
                    protectionThreshold: 0.5
                    slowStart: 1m30s
                    metadata:
                      country: 'no'
                      nothing: 'null'
                      release: '1.10'
                    flapping:
                      changes: 0
            """;

    @TempDir
    Path directory;

    private final String name = "apply-" + NAMES.incrementAndGet();
    private String output = "";
    private @Nullable String token;

    private Path write(String file, String text) throws IOException {
        Path path = directory.resolve(file);
        Files.createDirectories(path.getParent());
        return Files.writeString(path, text.replace("NS", name));
    }

    private int run(String... arguments) throws IOException {
        List<String> all = new ArrayList<>(List.of(arguments));
        all.addAll(1, List.of("--url=http://127.0.0.1:" + port(),
                "--token-file=" + Files.writeString(directory.resolve("token"), token == null ? adminToken() : token)));
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(bytes, true, UTF_8);
        int code = new OperatorCommand(out, out).run(all.toArray(String[]::new));
        output = bytes.toString(UTF_8).replace(name, "NS").replace(directory + "/files/", "");
        return code;
    }

    private String apply(int exitCode, String text, String... options) throws IOException {
        write("files/a.yaml", text);
        return applyFolder(exitCode, options);
    }

    private String applyFolder(int exitCode, String... options) throws IOException {
        int code = run(Stream.concat(Stream.of("apply", directory + "/files", "--set=" + name), Stream.of(options))
                .toArray(String[]::new));
        assertThat(code).as(output).isEqualTo(exitCode);
        return output;
    }

    private String export() throws IOException {
        run("export", "--namespace=" + name);
        return output;
    }

    private String byHand(String method, String path, String body) {
        HttpResponse<String> response = send(json(withToken(get("/api/v1" + path.replace("NS", name)), adminToken()),
                method, body.replace("NS", name)));
        assertThat(response.statusCode()).as(response.body()).isLessThan(300);
        return response.body();
    }

    private String namespaceAdminToken() {
        return Json.MAPPER.readTree(byHand("POST", "/tokens", """
                {"description": "team", "grants": [{"namespace": "NS", "grants": [{"role": "admin"}]}]}"""))
                .required("secret").asString();
    }

    @Test
    void managesTheRolloutPolicy() throws IOException {
        String manifest = SHOP.replace("    applications:\n", """
                    rolloutPolicy:
                      minRequests: 200
                      defaultSteps:
                        - percentage: 10
                          bake: 2m
                    applications:
                """);
        apply(0, manifest);
        assertThat(export()).isEqualTo(manifest).contains("rolloutPolicy");

        apply(0, SHOP, "--prune");
        assertThat(byHand("GET", "/namespaces/NS/rollout-policy", "")).contains("\"defaultSteps\":[]");
    }

    @Test
    void previewsAppliesAndReportsDrift() throws IOException {
        assertThat(apply(0, SHOP, "--preview")).contains("create application NS/orders", "Preview: 8 changes");
        assertThat(export()).contains("expected one that exists");

        assertThat(apply(0, SHOP)).contains("Applied 8 changes");
        assertThat(export()).isEqualTo(SHOP);
        assertThat(apply(0, SHOP, "--check", "--prune")).endsWith("No changes, 8 unchanged.\n").doesNotContain("NS");

        byHand("PUT", "/namespaces/NS/applications/orders", "{\"profiles\":[\"dev\"]}");
        assertThat(apply(3, SHOP, "--check"))
                .startsWith("update application NS/orders\n    - profiles: dev\n    + profiles: prod\n");
        apply(0, SHOP);
        assertThat(export()).isEqualTo(SHOP);
        Awaitility.await().atMost(PATIENCE).untilAsserted(() -> assertThat(byHand("GET", "/audit?namespace=NS", ""))
                .contains("grant.put", "service.define", "\"set\":\"" + name));

        assertThat(apply(0, "namespaces: {NS: }", "--prune")).contains("Applied 7 changes");
        assertThat(apply(0, "namespaces: {}", "--prune", "--confirm=" + name)).contains("delete namespace NS");
        assertThat(export()).contains("was deleted");
    }

    @Test
    void prunesOnlyOnRequestAndOnlyWhatItCreated() throws IOException {
        byHand("PUT", "/namespaces/NS/applications/older", "{}");
        apply(0, "namespaces: {NS: {applications: {foreign: }}}", "--set=other-" + name);
        apply(0, "namespaces: {NS: {applications: {older: {profiles: [a]}, mine: , recreated: }}}");
        byHand("DELETE", "/namespaces/NS/applications/recreated", "");
        byHand("PUT", "/namespaces/NS/applications/recreated", "{}");

        assertThat(apply(0, "namespaces: {}")).contains("keep application NS/mine", "No changes");
        assertThat(apply(1, "", "--prune")).contains("the file is empty");
        assertThat(apply(0, "namespaces: {}", "--prune", "--confirm=" + name)).contains("Applied 1 change,");
        assertThat(export()).contains("older", "foreign", "recreated").doesNotContain("mine");

        String taken = "namespaces: {NS: {applications: {foreign: {profiles: [a]}, recreated: }}}";
        assertThat(apply(1, taken)).contains("belongs to the set 'other-NS'");
        apply(0, taken, "--adopt");
        apply(0, "namespaces: {}", "--prune", "--confirm=" + name);
        assertThat(export()).contains("older").doesNotContain("foreign", "recreated");
    }

    @Test
    void listsAccessThatWasAddedByHandAndDeletesItOnlyIfStrict() throws IOException {
        String shop = "{users: [NS-eve], namespaces: {NS: {applications: {orders: }}}}";
        apply(0, shop);
        apply(0, "namespaces: {NS: {applications: {foreign: }}}", "--set=other-" + name);
        byHand("PUT", "/namespaces/NS/grants/user:NS-eve", "{\"grants\":[{\"role\":\"admin\"}]}");
        byHand("PUT", "/namespaces/NS-other/grants/user:NS-eve", "{\"grants\":[{\"role\":\"admin\"}]}");
        byHand("PUT", "/namespaces/NS/applications/manual", "{}");
        byHand("PUT", "/namespaces/NS/grants/application:NS:manual", "{\"grants\":[{\"role\":\"reader\"}]}");

        for (String[] options : new String[][]{{}, {"--prune"}, {"--check", "--prune"}}) {
            assertThat(apply(0, shop, options)).contains("No changes",
                    "undeclared grants NS/user:NS-eve: admin (--strict deletes it)\n",
                    "undeclared application NS/manual: its own services and items (--strict deletes it)\n",
                    "undeclared application NS/foreign: its own services and items (of the set 'other-NS')\n")
                    .doesNotContain("NS-other");
        }
        assertThat(apply(3, shop, "--check", "--strict")).contains("delete grants NS/user:NS-eve")
                .doesNotContain("undeclared grants");
        assertThat(apply(1, "namespaces: {NS: {grants: {'application:NS:manual': [reader]}}}", "--strict"))
                .contains("application NS/manual is not declared, so --strict would delete it");

        assertThat(apply(0, shop, "--strict")).contains("Applied 3 changes");
        assertThat(export()).contains("orders", "foreign").doesNotContain("manual", "grants");
        assertThat(byHand("GET", "/namespaces/NS-other/grants", "")).contains("-eve");
        apply(0, shop, "--check", "--strict");
    }

    @Test
    void listsGlobalRolesAndUndeclaredGroupsButNeverDeletesThem() throws IOException {
        String user = "{\"password\": \"correct horse battery\", %s}";
        byHand("PUT", "/users/NS-eve", user.formatted("\"role\": \"editor\", \"secretNamespaces\": [\"NS\"]"));
        byHand("PUT", "/users/NS-bob", user.formatted("\"role\": \"none\", \"secretNamespaces\": [\"NS-other\"]"));
        byHand("PUT", "/groups/NS-all", "{\"role\": \"reader\", \"members\": [\"NS-bob\"]}");
        byHand("PUT", "/groups/NS-team", "{\"members\": [\"NS-bob\"]}");
        byHand("PUT", "/groups/NS-idle", "{\"members\": [\"NS-bob\"]}");
        String shop = "{users: [NS-eve], namespaces: {NS: {grants: {'group:NS-team': [admin]}}}}";
        apply(0, shop, "--strict");

        assertThat(apply(0, shop, "--check", "--strict").lines().filter(line -> line.contains("NS-")))
                .containsExactly("undeclared user NS-eve: editor in all namespaces, reads secrets",
                        "undeclared group NS-all: reader in all namespaces for the members [NS-bob]",
                        "undeclared group NS-team: its grants for the members [NS-bob]");
        assertThat(output).doesNotContain("undeclared user admin:");
    }

    @Test
    void aStrictRunDoesNotLockItsCallerOut() throws IOException {
        byHand("PUT", "/groups/NS", "{}");
        byHand("PUT", "/namespaces/NS/grants/group:NS", "{\"grants\":[{\"role\":\"admin\"}]}");
        token = namespaceAdminToken();

        assertThat(apply(1, "namespaces: {NS: }", "--strict")).contains("may be your own access");
        assertThat(apply(0, "namespaces: {NS: {grants: {'group:NS': [admin]}}}", "--strict"))
                .doesNotContain("undeclared");
    }

    @Test
    void leavesTheControllerToTheChartAndAdoptsTheDeploymentsOtherObjects() throws IOException {
        String declared = """
                namespaces:
                  default: {applications: {kubernetes-controller: }}
                  NS: {applications: {own: }, grants: {'application:default:kubernetes-controller': [reader]}}""";
        apply(0, declared, "--set=deployment");

        assertThat(export()).contains("own").doesNotContain("controller");
        assertThat(apply(0, declared, "--adopt")).contains("NS/own", "Applied 1 change,");
        assertThat(apply(1, declared.replace("reader", "admin"), "--adopt")).contains("declared by the Helm chart");
        assertThat(apply(0, "namespaces: {NS: {applications: {own: }}}", "--strict")).contains("No changes",
                "(of the set 'deployment')");
        assertThat(apply(0, "groups: {}", "--set=deployment", "--prune", "--confirm=default", "--confirm=" + name))
                .contains("default/kubernetes-controller");
    }

    @Test
    void keepsAGroupThatOthersHaveGrantedSomething() throws IOException {
        assertThat(apply(1, "{users: [NS-eve], groups: {NS: {members: [NS-eva]}}}"))
                .contains("did you mean 'user NS-eve'?");
        apply(0, "{users: [NS-eve], groups: {NS: {members: [NS-eve]}}}");
        byHand("PUT", "/namespaces/NS/grants/group:NS", "{\"grants\":[{\"role\":\"reader\"}]}");

        assertThat(apply(1, "groups: {}", "--prune")).contains("group NS has grants in namespace NS");

        byHand("DELETE", "/namespaces/NS/grants/group:NS", "");
        assertThat(apply(0, "groups: {}", "--prune", "--confirm=group:" + name)).contains("delete group NS",
                "Applied 1 change,");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            version: 1     | version: 2        | 1:1: version is '2', expected 1
            quota:         | qouta:            | 4:5: unknown field 'qouta' (did you mean 'quota'?)
            slowStart      | slow-start        | 25:9: unknown field 'slow-start' (did you mean 'slowStart'?)
            items: 500     | items: 1.000      | 5:7: items is '1.000', expected a whole number
            approvals: 2   | approvals: 9      | 9:7: approvals is '9', expected 1 to 5
            90d            | 90                | 11:7: maxAge is '90', expected a duration
            billing        | orders            | 14:7: 'orders' is already in line 13
            NS:orders      | NS:order          | 18:7: there is no application NS/order (did you mean 'application NS/orders'?)
            editor all     | editr all         | 19:11: unknown role 'editr' (did you mean 'editor'?)
            reader items   | reader item       | 20:11: unknown kind 'item' (did you mean 'items'?)
            changes: 0     | changes: 1        | 31:11: flapping.changes is '1'
            Zoë            | a: b              | 23:17: invalid YAML
            Zoë            | &a [*a]           | 23:16: nested too deeply
            Zoë            | !env OWNER        | 23:9: YAML tags are not supported
            """)
    void reportsAMistakeAndChangesNothing(String right, String wrong, String message) throws IOException {
        assertThat(apply(1, SHOP.replace(right, wrong))).contains("\na.yaml:" + message);
        assertThat(export()).contains("expected one that exists");
    }

    @Test
    void rejectsTooManyGroupsOfAUserBeforeItCreatesAny() throws IOException {
        String groups = IntStream.range(0, 101).mapToObj(i -> "NS-" + i + ": {members: [NS]}")
                .collect(Collectors.joining(", "));

        assertThat(apply(1, "{users: [NS], groups: {" + groups + "}}")).contains("more than 100 groups",
                "Nothing was changed");
    }

    @Test
    void readsJsonAsOtherProgramsWriteIt() throws IOException {
        String json = """
                {"namespaces": {"NS": {"quota": {"items": 20.0}, "services": {"a": {"owner": "a\\/b\\\\/c"}}}}}""";

        assertThat(apply(0, json, "--preview")).contains("items: 20\n", "owner: a/b\\/c");
        assertThat(apply(1, "```json\n" + json + "\n```")).contains("Markdown code fence");
    }

    @Test
    void boundsTheExpansionOfAliases() throws IOException {
        String text = IntStream.range(0, 12)
                .mapToObj(i -> "x-%d: &a%d [%s]\n".formatted(i, i, (i == 0 ? "x, " : "*a" + (i - 1) + ", ").repeat(9)))
                .collect(Collectors.joining());

        assertThat(apply(1, text)).contains("more than 100000 values");
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void readsFilesSavedOnWindows(String charset) throws IOException {
        Files.write(write("files/A.YML", ""),
                ("\uFEFF" + SHOP.replace("NS", name).replace("\n", "\r\n")).getBytes(charset));

        applyFolder(0);

        assertThat(export()).isEqualTo(SHOP);
    }

    @Test
    void mergesAnchorsAndTheFilesOfAMountedConfigMap() throws IOException {
        Path hidden = write("files/..data/b.json",
                "{\n\t\"namespaces\": {\"NS\": {\"quota\": {\"keyBytes\": 1.5e+09}}}}");
        Files.createSymbolicLink(directory.resolve("files/b.json"), hidden);

        apply(0, "x-usual: &usual {owner: ops, slowStart: PT5S}\nnamespaces: {NS: {services: {a: {<<: *usual, owner: no}}}}");

        assertThat(export()).contains("keyBytes: 1500000000", "owner: 'no'", "slowStart: 5s");
        assertThat(apply(1, SHOP)).contains("b.json:2:", "quota NS is already declared at a.yaml:4");
    }

    @Test
    void managesAGitSourceWithoutShowingItsSecret() throws IOException {
        // Its fetches fail, since this server has no repository.
        String git = "namespaces: {NS: {git: {url: 'http://127.0.0.1:" + port()
                + "/none.git', webhookSecretFrom: hook}}}";
        String review = "namespaces: {NS: {publishRules: {reviewRequired: true}}}";
        String secrets = "--secrets=" + write("secrets/hook", "the first long sesame\n").getParent();
        apply(0, review);

        assertThat(apply(1, git)).contains("webhookSecretFrom must name a file");
        assertThat(apply(1, git, secrets)).contains("cannot both follow Git and require review");
        assertThat(apply(1, git.replace("http:", "https:"), secrets)).contains("roster.git.allowed-urls");
        assertThat(apply(0, git, secrets, "--prune") + export()).contains("NS-git-webhook").doesNotContain("sesame");
        apply(0, git, "--check");
        apply(0, git, "--check", secrets);

        write("secrets/hook", "the second long sesame");
        assertThat(apply(0, git, secrets)).contains("its credentials change");
        apply(0, git, "--check", secrets);
        assertThat(apply(0, review, "--prune")).containsSubsequence("delete Git source", "create publish rules");
    }

    @Test
    void confinesAnAdminOfANamespace() throws IOException {
        token = namespaceAdminToken();

        assertThat(apply(1, SHOP)).contains("only a global admin may change quota NS");
        assertThat(apply(1, "{groups: {NS: }, namespaces: {default: }}")).contains("2 mistakes", "access denied");
        assertThat(apply(1, "namespaces: {}", "--set=default")).contains("a name of your own");
        apply(0, "namespaces: {NS: {applications: {orders: }}}");

        assertThat(run("export", directory + "/out")).isZero();
        assertThat(ManifestFolder.list(directory.resolve("out")))
                .containsExactly(directory.resolve("out/namespaces/" + name + ".yaml"));
        assertThat(run("export", directory + "/out")).isOne();
        assertThat(output).contains("--overwrite");
    }
}
