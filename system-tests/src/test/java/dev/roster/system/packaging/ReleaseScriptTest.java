package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import dev.roster.system.Tools;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * How {@code build/release} calls its tools. Their stand-ins only print their arguments, a password on their input, a digest, the
 * release's notes and the chart, which is a file of values here; they check nothing, and reach no server. The stand-in of the Central
 * Portal records what the real {@code curl} sends, and validates nothing. {@code ReleaseIT} builds and signs with the real tools.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs a shell script")
class ReleaseScriptTest {

    @TempDir
    private Path folder;
    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void makeProject() throws IOException {
        Program.copyFromProject(folder, List.of("build/release", "bin/lib/common.sh"));
        write(".mvn/maven.config", "-Drevision=1.2.3\n");
        write("CHANGELOG.md", "## 1.2.3\nSee [this](docs/a.md#b) and [that](https://example.org).\n## 1.2.2\nOld.\n");
        write("target/release/roster-1.2.3.tgz", "  repository: localhost:1/team/roster\n");
        for (String tool : List.of("mvnw", "build/set-version", "tools/docker", "tools/helm", "tools/gh", "tools/kind",
                "tools/kubectl", "tools/cosign", "tools/osv-scanner", "tools/sleep")) {
            assertThat(write(tool, """
                    #!/bin/sh
                    case "${0##*/} $*" in
                      'docker buildx imagetools inspect'*) echo '"sha256:1"' && exit ;;
                      'helm push'*) echo 'Digest: sha256:2' >&2 ;;
                      "$FAILING "*) exit 1 ;;
                    esac
                    echo "${0##*/} $*"
                    for argument in "$@"; do
                      case $argument in
                        --password-stdin) echo "input: $(cat)" ;;
                        */notes.md) cat "$argument" ;;
                        values) cat "$3" ;;
                        --destination) cp "$2/values.yaml" "$4/roster-1.2.3.tgz" ;;
                      esac
                    done
                    """).toFile().setExecutable(true)).isTrue();
        }
        settings.put("PATH", folder.resolve("tools") + ":" + Program.JDK.resolve("bin") + ":" + System.getenv("PATH"));
        List.of("MAVEN_REPOSITORY", "IMAGE_REPOSITORY", "CHART_REPOSITORY", "RELEASE_REPOSITORY", "REGISTRY_USERNAME",
                "GITHUB_REPOSITORY", "GITHUB_SERVER_URL", "PROJECT_URL", "SIGNING_KEY", "CENTRAL_URL",
                "CENTRAL_PUBLISHING", "FAILING").forEach(name -> settings.put(name, ""));
    }

    private Path write(String file, String text) throws IOException {
        Files.createDirectories(folder.resolve(file).getParent());
        return Files.writeString(folder.resolve(file), text);
    }

    private String release(String arguments, int code) throws Exception {
        return Program.start(folder, settings,
                Stream.concat(Stream.of(folder.resolve("build/release")), Stream.of(arguments.split(" "))).toArray())
                .end(code);
    }

    @Test
    void checksTagVersionAndChangelog() throws Exception {
        assertThat(release("check v1.2.3", 0)).contains("set-version --check");
        assertThat(release("check v1.2.4", 1)).contains("the tag is v1.2.4");
        write(".mvn/maven.config", "-Drevision=1.2.4\n");
        assertThat(release("check v1.2.4", 1)).contains("CHANGELOG.md has no section '## 1.2.4'");
        write(".mvn/maven.config", "-Drevision=1.2.4-SNAPSHOT\n");
        assertThat(release("check v1.2.4-SNAPSHOT", 1)).contains("is a snapshot");
    }

    @ParameterizedTest
    @CsvSource({"push-jars, MAVEN_REPOSITORY", "push-image amd64, IMAGE_REPOSITORY",
            "push-image-index amd64 arm64, IMAGE_REPOSITORY", "push-chart, CHART_REPOSITORY",
            "push-files, RELEASE_REPOSITORY", "jars, PROJECT_URL", "sign, SIGNING_KEY", "push-central, CENTRAL_URL"})
    void callsNoToolWithoutAnAddress(String step, String setting) throws Exception {
        assertThat(release(step, 1).lines()).singleElement().asString().contains(setting + " is not set");
    }

    @Test
    void publishesToTheAddressesWithNoPasswordInArguments() throws Exception {
        settings.putAll(Map.of("MAVEN_REPOSITORY", "file:///packages", "MAVEN_PASSWORD", "sesame", "IMAGE_REPOSITORY",
                "localhost:1/team/roster", "CHART_REPOSITORY", "oci://localhost:2/charts", "REGISTRY_USERNAME", "robot",
                "REGISTRY_PASSWORD", "sesame"));
        String image = "localhost:1/team/roster:1.2.3";

        String controller = image.replace(":1.2.3", "-controller:1.2.3");
        assertThat(release("push-jars", 0)).contains("=roster::file:///packages deploy").doesNotContain("sesame");
        assertThat(release("push-image arm64", 0)).containsSubsequence("linux/arm64 --tag " + image + "-arm64 .",
                "SERVER=" + image + "-arm64 --tag " + controller + "-arm64 .",
                "kind create cluster", " " + image + "-arm64 " + controller + "-arm64\n",
                "helm install roster target/release/roster-1.2.3.tgz", "image.tag=1.2.3-arm64,", "helm test roster",
                "docker login localhost:1 --username robot --password-stdin\ninput: sesame\n",
                "docker push " + image + "-arm64\n", "docker push " + controller + "-arm64\n");
        assertThat(release("push-image-index amd64 arm64", 0))
                .contains("create --tag " + controller + " " + controller + "-amd64 " + controller + "-arm64\n")
                .contains("create --tag " + image + " " + image + "-amd64 " + image + "-arm64\n")
                .contains("cosign sign --yes --recursive localhost:1/team/roster-controller@sha256:1\n")
                .endsWith("cosign sign --yes --recursive localhost:1/team/roster@sha256:1\n");
        assertThat(release("push-chart", 0)).isEqualTo("""
                helm registry login localhost:2 --username robot --password-stdin
                input: sesame
                cosign login localhost:2 --username robot --password-stdin
                input: sesame
                Digest: sha256:2
                helm push target/release/roster-1.2.3.tgz oci://localhost:2/charts
                cosign sign --yes localhost:2/charts/roster@sha256:2
                """);
    }

    @ParameterizedTest
    @ValueSource(strings = {"helm install", "helm test"})
    void pushesNoImageThatFailsOnKind(String failing) throws Exception {
        settings.putAll(Map.of("IMAGE_REPOSITORY", "localhost:1/team/roster", "FAILING", failing));

        assertThat(release("push-image amd64", 1)).contains("kubectl logs", "does not work", "kind delete cluster")
                .doesNotContain("docker push");
    }

    @Test
    void failsIfTheScanOfServerAndControllerDoes() throws Exception {
        assertThat(release("scan", 1)).contains("run 'build/release sbom' first");
        write("target/release/roster-1.2.3.cdx.json", "{}");
        assertThat(release("scan", 0)).contains("roster-1.2.3.cdx.json", "roster-controller-1.2.3.cdx.json");
        settings.put("FAILING", "osv-scanner");
        release("scan", 1);
    }

    @ParameterizedTest
    @CsvSource({"'', PENDING VALIDATING VALIDATED, 0, publish it at",
            "AUTOMATIC, VALIDATED PUBLISHING, 0, is publishing", "AUTOMATIC, VALIDATING FAILED, 1, the reason",
            "'', VALIDATING 401, 1, the reason"})
    void uploadsTheSignedRepositoryAndAwaitsItsValidation(String publishing, String states, int code, String message)
            throws Exception {
        Tools.require("curl");
        Queue<String> responses = new ConcurrentLinkedQueue<>(List.of(("id-1 " + states).split(" ")));
        List<String> requests = new CopyOnWriteArrayList<>();
        HttpServer portal = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        portal.createContext("/", exchange -> {
            requests.add(String.join(" ", exchange.getRequestMethod(), exchange.getRequestURI().toString(),
                    exchange.getRequestHeaders().getFirst("Authorization"),
                    new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.ISO_8859_1)));
            String next = responses.remove();
            exchange.sendResponseHeaders(next.equals("401") ? 401 : 200, 0);
            exchange.getResponseBody().write(
                    (next.equals("id-1") ? next : "{\"deploymentState\":\"" + next + "\",\"errors\":\"the reason\"}")
                            .getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        portal.start();
        settings.putAll(Map.of("CENTRAL_URL", "http://127.0.0.1:" + portal.getAddress().getPort(), "CENTRAL_USERNAME",
                "robot", "CENTRAL_PASSWORD", "sesame", "CENTRAL_PUBLISHING", publishing, "no_proxy", "*"));
        String pom = "dev/roster/roster-bom/1.2.3/roster-bom-1.2.3.pom";
        try {
            write("target/maven/" + pom, "");
            assertThat(release("push-central", 1)).contains("run 'build/release sign' first");
            write("target/maven/" + pom + ".asc", "");
            assertThat(release("push-central", code)).contains(message).doesNotContain("sesame");
        } finally {
            portal.stop(0);
        }

        String token = " Bearer " + Base64.getEncoder().encodeToString("robot:sesame".getBytes(StandardCharsets.UTF_8));
        assertThat(responses).isEmpty();
        assertThat(requests.getFirst()).startsWith("POST /api/v1/publisher/upload?name=roster-1.2.3&publishingType="
                + (publishing.isEmpty() ? "USER_MANAGED" : publishing) + token)
                .contains("name=\"bundle\"", pom + ".asc").doesNotContain("MANIFEST");
        assertThat(requests.subList(1, requests.size()))
                .containsOnly("POST /api/v1/publisher/status?id=id-1" + token + " ");
    }

    @Test
    void publishesOnlyAChartThatNamesThePublishedImage() throws Exception {
        Program.copyFromProject(folder, List.of("helm/roster/values.yaml"));
        settings.putAll(
                Map.of("IMAGE_REPOSITORY", "localhost:3/roster", "CHART_REPOSITORY", "oci://localhost:2/charts"));

        assertThat(release("push-chart", 1)).contains("does not name the image localhost:3/roster")
                .doesNotContain("helm push");
        release("chart", 0);
        assertThat(release("push-chart", 0)).contains("helm push");
    }

    @Test
    void announcesTheChangesOfThisVersionOnly() throws Exception {
        settings.put("RELEASE_REPOSITORY", "team/roster");
        assertThat(release("push-files", 1)).contains("run 'build/release sign' first");
        write("target/release/SHA256SUMS.asc", "");

        assertThat(release("push-files", 0))
                .contains(" target/release/SHA256SUMS.asc", " target/release/roster-1.2.3.tgz")
                .startsWith("gh release create v1.2.3 --repo team/roster ").endsWith("""
                See [this](https://github.com/team/roster/blob/v1.2.3/docs/a.md#b) and [that](https://example.org).
                """);
    }
}
