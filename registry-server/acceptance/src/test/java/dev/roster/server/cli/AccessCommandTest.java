package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.ServerTest;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Who may do what, by commands against a running server. */
class AccessCommandTest extends ServerTest {

    @TempDir
    Path directory;

    private final ByteArrayOutputStream out = new ByteArrayOutputStream();
    private final ByteArrayOutputStream err = new ByteArrayOutputStream();

    private int run(String... arguments) {
        out.reset();
        err.reset();
        List<String> all = new ArrayList<>(List.of(arguments));
        all.add("--url=http://127.0.0.1:" + port());
        all.add("--password-file=" + dataDirectory().resolve("admin-password"));
        return new OperatorCommand(new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8)).run(all.toArray(String[]::new));
    }

    private String said() {
        return out.toString(StandardCharsets.UTF_8).strip();
    }

    @Test
    void grantsShowsAndTakesAway() {
        send(json(asAdmin("/api/v1/users/cli-eve"), "PUT",
                "{\"role\":\"none\",\"password\":\"correct horse battery\"}"));

        assertThat(run("access", "list", "cli")).isZero();
        assertThat(said()).startsWith("There are no grants in cli");
        assertThat(run("access", "grant", "cli", "--to=user:cli-eve", "--role=reader")).isZero();
        assertThat(run("access", "grant", "cli", "--to=user:cli-eve", "--role=editor", "--on=items/orders-*")).isZero();
        assertThat(said()).matches("user:cli-eve +reader, editor items/orders-\\*");
        assertThat(run("access", "who", "cli", "--role=editor", "--on=items/orders-eu")).isZero();
        assertThat(said()).contains("user:cli-eve", "admin everywhere");
        assertThat(run("access", "revoke", "cli", "--from=user:cli-eve")).isZero();
        assertThat(run("access", "list", "cli")).isZero();
        assertThat(said()).startsWith("There are no grants");
    }

    @Test
    void givesAPipelineATokenThatOutlivesItsIssuer() throws IOException {
        send(json(asAdmin("/api/v1/users/cli-lena"), "PUT",
                "{\"role\":\"admin\",\"password\":\"correct horse battery\"}"));
        Path password = Files.writeString(directory.resolve("password"), "correct horse battery");
        assertThat(new OperatorCommand(new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8))
                .run(new String[]{"token", "create", "cli-ci", "--grant=cli-staging=reader", "--grant=cli-pr-*=admin",
                        "--ttl=90d",
                        "--url=http://127.0.0.1:" + port(), "--user=cli-lena", "--password-file=" + password}))
                .as("%s", err).isZero();
        String token = said();
        assertThat(token).matches("rst_\\S+");

        assertThat(run("account", "delete", "cli-lena", "--preview")).isZero();
        assertThat(said()).contains("default:cli-ci");
        assertThat(run("account", "delete", "cli-lena")).isZero();
        assertThat(said()).contains("default:cli-ci", "stay valid");
        assertThat(run("token", "list", "--issuer=cli-lena")).isZero();
        assertThat(said().lines()).hasSize(2).last().asString().contains("default:cli-ci");
        assertThat(Stream.of("cli-staging/configs", "cli-pr-7/grants", "cli-staging/grants", "default/services")
                .map(path -> send(withToken(get("/api/v1/namespaces/" + path), token)).statusCode()))
                .containsExactly(200, 200, 403, 403);
        assertThat(run("access", "who", "cli-pr-7", "--role=admin")).isZero();
        assertThat(said()).containsPattern("application:default:cli-ci +admin in cli-pr-\\*");
        assertThat(run("access", "grant", "cli-pr-7", "--to=application:default:cli-ci", "--role=reader")).isZero();
        assertThat(run("access", "grant", "cli-qa-*", "--to=application:default:cli-ci", "--role=editor")).isZero();
        assertThat(run("access", "list", "cli-pr-7")).isZero();
        assertThat(said())
                .matches("application:default:cli-ci +admin \\(in cli-pr-\\*\\)\\Rapplication:default:cli-ci +reader");

        assertThat(run("token", "revoke", "cli-ci")).as("%s", err).isZero();
        assertThat(send(withToken(get("/api/v1/identity"), token)).statusCode()).isEqualTo(401);
        assertThat(run("access", "list", "cli-qa-*")).isZero();
        assertThat(said()).startsWith("There are no grants");
    }

    @Test
    void appliesAndExportsGrantsOnAPattern() throws IOException {
        Path manifest = Files.writeString(directory.resolve("previews.yaml"), """
                namespaces:
                  default:
                    applications:
                      cli-deploy: {pipeline: true}
                  cli-preview-*:
                    grants:
                      application:default:cli-deploy: [admin]
                """);

        assertThat(run("apply", manifest.toString(), "--set=cli-previews")).as("%s", err).isZero();

        assertThat(run("token", "create", "cli-deploy")).as("%s", err).isZero();
        assertThat(send(withToken(get("/api/v1/namespaces/cli-preview-1/grants"), said())).statusCode()).isEqualTo(200);
        assertThat(send(asAdmin("/api/v1/manifests")).body()).contains("cli-preview-*:", "pipeline: true");
        Files.writeString(manifest, "namespaces: {}");
        assertThat(run("apply", manifest.toString(), "--set=cli-previews", "--prune", "--confirm=default",
                "--confirm=default/cli-deploy", "--confirm=cli-preview-*")).as("%s", err).isZero();
        assertThat(send(asAdmin("/api/v1/manifests")).body()).doesNotContain("cli-preview-*", "cli-deploy");
    }

    @Test
    void grantsAllKindsToAGroupByAPrefix() {
        send(json(asAdmin("/api/v1/groups/cli-team"), "PUT", "{\"members\":[]}"));

        assertThat(run("access", "grant", "cli-all", "--to=group:cli-team", "--role=editor", "--on=all/a:b-*"))
                .isZero();

        assertThat(said()).matches("group:cli-team +editor all/a:b-\\*");
        assertThat(run("access", "who", "cli-all", "--role=editor", "--on=kv/a:b-eu/db")).isZero();
        assertThat(said()).contains("group:cli-team");
        assertThat(run("access", "grant", "cli-all", "--to=group:cli-team", "--role=editor", "--on=all")).isNotZero();
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("omit the kind for the whole namespace");
    }

    @Test
    void limitsWhatANamespaceMayHave() {
        assertThat(run("access", "quota", "cli-limits")).isZero();
        assertThat(said()).startsWith("instances without limit, items without limit");
        assertThat(run("access", "quota", "cli-limits", "--items=5", "--streams=7", "--keys=8", "--key-bytes=900"))
                .isZero();
        assertThat(run("access", "quota", "cli-limits", "--items=6")).isZero();
        assertThat(said()).isEqualTo(
                "instances without limit, items 6, streams 7, requests without limit, keys 8, key bytes 900");
        assertThat(run("access", "quota", "cli-limits", "--lift", "--requests=9")).isZero();
        assertThat(said()).isEqualTo(
                "instances without limit, items without limit, streams without limit, requests 9, keys without limit, key bytes without limit");
        assertThat(run("access", "quota", "cli-limits", "--items=0")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("items", "1 or more");
    }

    @Test
    void passesOnWhatTheServerRefuses() {
        assertThat(run("access", "grant", "cli", "--to=user:nobody-of-this-name", "--role=reader")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("no user:nobody-of-this-name");
        assertThat(run("access", "grant", "cli", "--to=user:admin", "--role=boss")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("reader, application, editor");
    }

    @Test
    void makesATokenForAnApplicationAndSaysWhatToAdd() throws IOException {
        Path file = directory.resolve("cli-orders.token");

        assertThat(run("app", "cli-orders", "--profiles=a,b", "--file=" + file)).isZero();

        assertThat(said()).contains("name: cli-orders", "addresses: http://127.0.0.1:" + port(), "token-file: " + file);
        assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file))).isEqualTo("rw-------");
        String token = Files.readString(file).strip();
        assertThat(send(withToken(get("/api/v1/identity"), token)).body()).contains("default:cli-orders");
        assertThat(run("app", "cli-orders", "--file=" + file)).as("it is not replaced").isEqualTo(1);
        assertThat(Files.readString(file).strip()).isEqualTo(token);
    }

    @Test
    void makesATokenThatItsApplicationCanRenew() throws IOException {
        Path file = directory.resolve("cli-billing.token");

        assertThat(run("app", "cli-billing", "--file=" + file)).isZero();

        String token = Files.readString(file).strip();
        assertThat(send(withToken(get("/api/v1/tokens/current/renewal").POST(BodyPublishers.noBody()), token)).body())
                .contains("\"secret\"");
    }

    @Test
    void makesATokenThatReadsSecretsAndWarnsWhenTheNextOneDoesNot() throws IOException {
        send(json(asAdmin("/api/v1/namespaces/default/configs/cli-vault"), "PUT",
                "{\"format\": \"yaml\", \"content\": \"password: '{secret}hunter2'\"}").header("If-None-Match", "*"));

        assertThat(run("app", "cli-vault", "--secrets", "--file=" + directory.resolve("1")))
                .isZero();
        assertThat(said()).doesNotContain("Warning");
        assertThat(run("app", "cli-vault", "--file=" + directory.resolve("2"))).isZero();

        assertThat(said()).contains("another token of cli-vault reads secrets, and this one does not",
                "again with --secrets");
        assertThat(readVault("1")).contains("hunter2");
        assertThat(readVault("2")).contains("{cipher}***");
    }

    private String readVault(String file) throws IOException {
        return send(withToken(get("/api/v1/namespaces/default/configs/cli-vault"),
                Files.readString(directory.resolve(file)).strip())).body();
    }

    @Test
    void keepsTheProfilesOfAnApplicationWhenItAddsOthers() {
        assertThat(run("app", "cli-stock", "--profiles=a,b", "--file=" + directory.resolve("1"))).isZero();
        assertThat(run("app", "cli-stock", "--profiles=c,a", "--file=" + directory.resolve("2"))).isZero();
        assertThat(run("app", "cli-stock", "--file=" + directory.resolve("3"))).isZero();

        assertThat(said()).contains("It reads the items of the profiles a, b, c.");
        assertThat(send(asAdmin("/api/v1/namespaces/default/applications")).body())
                .containsPattern("\"cli-stock\",\\s*\"profiles\":\\s*\\[\"a\",\\s*\"b\",\\s*\"c\"]");
    }

    @Test
    void doesNotCutANameShortAtACharacterThatEndsAPath() {
        assertThat(run("members", "remove", "absent?x")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("absent?x");
        assertThat(run("members", "promote", "absent#x")).isEqualTo(1);
        assertThat(err.toString(StandardCharsets.UTF_8)).contains("absent#x");
        assertThat(run("app", "cli-cut?x", "--file=" + directory.resolve("token"))).isEqualTo(1);
        assertThat(send(asAdmin("/api/v1/namespaces/default/applications")).body()).doesNotContain("cli-cut");
    }

    @Test
    void makesNoApplicationIfThereIsNoFolderForItsToken() throws IOException {
        assertThat(run("app", "cli-lost", "--file=" + directory.resolve("missing/token"))).isEqualTo(1);

        assertThat(send(asAdmin("/api/v1/namespaces/default/applications")).body()).doesNotContain("cli-lost");
    }
}
