package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.system.JavaProcess;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import javax.tools.ToolProvider;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;

/** The real apollo-client, in a process of its own. */
@ExtendWith(SharedRoster.Resolver.class)
@Tag("compat")
class ApolloIT {

    private static final String ITEMS = "/namespaces/default/configs/";

    private final SharedRoster roster;

    ApolloIT(SharedRoster roster) {
        this.roster = roster;
    }

    @Test
    void startsWithItsKeyAndFollowsChangesAndGrayReleases(@TempDir Path directory) throws IOException {
        String token = roster.process().issueToken(Role.READER);
        publish("/namespaces/apollo-keys/configs/lunar", 0, "properties", "first={secret}right " + token);
        publish(ITEMS + "lunar", 0, "properties", "greeting=hello");
        publish(ITEMS + "lunar.texts", 0, "yaml", "greeting: hi");
        publish(ITEMS + "space.common", 0, "properties", "greeting=shared");
        tell(ApiCall.put(ITEMS + "space.common/details").body(Map.of("labels", Map.of("apollo/public", "true"))));
        String classPath = compile(directory, "Follower");

        try (JavaProcess client = start(directory, classPath, "right", "application", "texts.yml", "space.common",
                "late");
                JavaProcess stranger = start(directory, classPath, "wrong", "application")) {
            awaitOutput(client, "application: hello", "texts.yml: hi", "space.common: shared", "late: none");
            awaitOutput(stranger, "application: none");

            publish(ITEMS + "lunar", 1, "properties", "greeting=salut");
            publish(ITEMS + "lunar.space.common", 0, "properties", "greeting=own");
            publish(ITEMS + "lunar.late", 0, "properties", "greeting=finally");
            awaitOutput(client, "application: hello -> salut", "space.common: shared -> own", "late: null -> finally");

            startGray("lunar.space.common", 1, "others", "labels", Map.of("label", "blue"));
            startGray("lunar", 2, "labeled", "labels", Map.of("label", "canary"));
            startGray("lunar.late", 1, "addressed", "addresses", List.of("0.0.0.0/0", "::/0"));
            awaitOutput(client, "application: salut -> labeled", "late: finally -> addressed");

            tell(ApiCall.post(ITEMS + "lunar/gray-releases/3/actions").replacing(1).body(Map.of("action", "abort")));
            awaitOutput(client, "application: labeled -> salut");
            assertThat(client.output()).doesNotContain("-> others");
            assertThat(stranger.output()).doesNotContain("->");
        }
    }

    @Test
    @Tag("long")
    void aPipelinePublishesToAClientThatSpellsItsNamesInAnotherCase(@TempDir Path directory) throws IOException {
        publish("/namespaces/apollo-keys/configs/solar", 0, "properties",
                "first={secret}right " + roster.process().issueToken(Role.READER));

        try (JavaProcess pipeline = JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-Dapp.id=SOLAR", "-Dapollo.cluster=East", "-Dapollo.access-key.secret=right",
                        "-Dapollo.meta=http://127.0.0.1:" + roster.ports().apollo(), "-Dapollo.cache-dir=" + directory,
                        "-Dapollo.connectTimeout=60000", "-Dapollo.readTimeout=60000",
                        "-Dtoken=" + roster.process().issueToken(Role.EDITOR), "-cp", compile(directory, "Pipeline"),
                        "Pipeline"))) {
            awaitOutput(pipeline, "unpublished: null", "released: {greeting=hello, paths[/a b???]=1}",
                    "client starts: hello", "items: 1", "locked: false", "released: {greeting=salut}",
                    "client after release: salut", "client after rollback: hello", "texts.yml: hi");
        }
    }

    static String compile(Path directory, String program) throws IOException {
        String classPath = directory + File.pathSeparator + Files.readString(Path.of("apollo/target/class-path"));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "-cp", classPath, "-d",
                directory.toString(), "apollo/" + program + ".java")).isZero();
        return classPath;
    }

    private JavaProcess start(Path directory, String classPath, String key, String... namespaces) throws IOException {
        Path home = Files.createDirectory(directory.resolve(key));
        List<String> arguments = new ArrayList<>(List.of("-Dapp.id=lunar", "-Dapollo.label=canary",
                "-Dapollo.meta=http://127.0.0.1:" + roster.ports().apollo(), "-Dapollo.access-key.secret=" + key,
                "-Dapollo.cache-dir=" + home, "-Dapollo.connectTimeout=60000", "-Dapollo.readTimeout=60000", "-cp",
                classPath, "Follower"));
        arguments.addAll(List.of(namespaces));
        return JavaProcess.start(Runtime.version().feature(), home, arguments);
    }

    /** Gives up before the client would read everything again by itself, after five minutes. */
    static void awaitOutput(JavaProcess client, String... lines) {
        Awaitility.await("the client prints it").atMost(Duration.ofSeconds(90))
                .untilAsserted(() -> assertThat(client.output()).contains(lines));
    }

    private void publish(String path, long base, String format, String content) {
        tell(ApiCall.put(path).replacing(base).body(Map.of("format", format, "content", content)));
    }

    private void startGray(String item, long base, String greeting, String by, Object whom) {
        tell(ApiCall.post(ITEMS + item + "/gray-releases").replacing(base)
                .body(Map.of("format", "properties", "content",
                        "greeting=" + greeting, "steps", List.of(Map.of(by, whom, "bake", "PT1H")))));
    }

    private void tell(ApiCall call) {
        roster.process().client().api().tell(call);
    }
}
