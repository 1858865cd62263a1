package dev.roster.system.operations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Application;
import dev.roster.client.ApiCall;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/** Moves what was set up through the API to an empty server, with the real commands. */
@Tag("long")
class ManifestRoundTripIT {

    @TempDir
    private Path directory;

    @Test
    void anExportAppliedToAnEmptyServerGivesTheSameExport() throws IOException {
        Path secrets = Files.createDirectory(directory.resolve("secrets"));
        Files.writeString(secrets.resolve("web-git-password"), "sesame\n");
        try (RosterProcess first = server().build(); RosterProcess second = server().build()) {
            fill(first.start().awaitReady());
            second.start().awaitReady();
            String exported = run(first, "export");
            assertThat(exported)
                    .contains("- eve", "editor kv/a%2A/*", "keyBytes", "maxAge: 36h", "web-git-password", "ssh://",
                            "reviewRequired", "persistent: false", "- prod")
                    .doesNotContain("sesame");
            run(first, "export", "files");
            assertThat(run(first, "apply", "files", "--check")).startsWith("Declared objects").contains("No changes");

            run(second, "apply", "files", "--secrets=secrets");
            second.stop();
            second.start().awaitReady();

            assertThat(run(second, "export")).isEqualTo(exported);
            assertThat(run(second, "apply", "files", "--secrets=secrets", "--prune")).startsWith("No changes");
        }
    }

    @Test
    void aMemberAppliesAndPrunesTheManifestOfItsDeploymentAlsoAfterARestore() throws IOException {
        String manifest = "roster.deployment.manifest={users: [eve], namespaces: {default: {applications: {%s: {}}}}}";
        ByteArrayOutputStream backup = new ByteArrayOutputStream();
        try (RosterProcess server = server().build()) {
            awaitOnlyApplication(server.start(manifest.formatted("first")).awaitReady(), "first");
            server.client().api().download(ApiCall.get("/cluster/backup"), backup);
            server.stop();
            awaitOnlyApplication(server.start(manifest.formatted("second")).awaitReady(), "second");

            server.client().api().tell(
                    ApiCall.post("/cluster/restore").query("confirm", "replace-everything").body(backup.toByteArray()));

            awaitOnlyApplication(server, "second");
        }
    }

    private static void awaitOnlyApplication(RosterProcess server, String name) {
        Awaitility.await().atMost(Duration.ofMinutes(1)).ignoreExceptions()
                .untilAsserted(() -> assertThat(server.client().api()
                        .list(ApiCall.get("/namespaces/default/applications"), Application.class).items())
                        .map(Application::name).containsExactly(name));
    }

    private static RosterProcessBuilder server() {
        return RosterProcess.builder().property("roster.git.allowed-urls", "http://127.0.0.1:,ssh://git@127.0.0.1:");
    }

    /** The Git URLs lead to the server itself, so their fetches fail. */
    private static void fill(RosterProcess server) {
        """
                /users/eve {"role": "none", "password": "correct horse battery"}
                /groups/007 {"role": "reader", "members": ["eve"]}
                /namespaces/no/applications/1.10 {"profiles": ["prod", "null"]}
                /namespaces/shop/grants/application:no:1.10 {"grants": [{"role": "reader", "kind": "all", "name": "a:*"}]}
                /namespaces/shop/grants/group:007 {"grants": [{"role": "reader"}, {"role": "editor", "kind": "kv", "name": "a%2A/*"}]}
                /namespaces/shop/grants/user:eve {"grants": [{"role": "admin"}]}
                /namespaces/only-quota/quota {"keyBytes": 5000000000}
                /namespaces/only-items/configs/a {"format": "text", "content": "a"}
                /namespaces/shop/publish-rules {"reviewRequired": true, "ownApproval": true}
                /namespaces/shop/history-policy {"maxVersions": 5, "maxAge": "PT36H"}
                /namespaces/shop/services/Orders/definition {"owner": " 支付 #1: 😀 ", "protectionThreshold": 0.0001, "slowStart": "PT1.5S"}
                /namespaces/shop/services/b/definition {"metadata": {"a": "", "on": "~", "b": "<<", "c": "!x\u00A0y", "d": "2026-01-01"}}
                /namespaces/web/git {"url": "http://HOST/a.git", "password": "sesame", "searchPaths": ["{application}"], "edits": "commit"}
                /namespaces/ssh/git {"url": "ssh://git@HOST/a.git", "exclude": ["*.md"], "allOrNothing": true}
                """.replace("HOST", server.address().getAuthority()).lines().map(line -> line.split(" ", 2))
                .forEach(call -> server.client().api()
                        .tell(ApiCall.put(call[0]).body(JsonMapper.shared().readValue(call[1], Map.class))));
    }

    private String run(RosterProcess server, String... arguments) {
        ServerCommand command = ServerCommand.run(directory, Stream.concat(Stream.of(arguments),
                Stream.of("--url=" + server.address(),
                        "--password-file=" + server.dataDirectory().resolve("admin-password")))
                .toArray(String[]::new));
        assertThat(command.exitCode()).as(command.output()).isZero();
        return command.output();
    }
}
