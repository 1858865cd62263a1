package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * How {@code build/release} calls Maven, Docker, Helm and GitHub's client. Their stand-ins only print their arguments, a password
 * on their input, the release's notes and the chart, which is a file of values here; they check nothing, and reach no server.
 */
@DisabledOnOs(value = OS.WINDOWS, disabledReason = "runs a shell script")
class ReleaseScriptTest {

    @TempDir
    private Path folder;
    private final Map<String, String> settings = new HashMap<>();

    @BeforeEach
    void makeProject() throws IOException {
        Program.copyFromProject(folder, List.of("build/release", "bin/lib/common.sh", "bin/lib/packages.sh"));
        write(".mvn/maven.config", "-Drevision=1.2.3\n");
        write("CHANGELOG.md", "## 1.2.3\nSee [this](docs/a.md#b) and [that](https://example.org).\n## 1.2.2\nOld.\n");
        write("target/release/roster-1.2.3.tgz", "  repository: localhost:1/team/roster\n");
        for (String tool : List.of("mvnw", "build/set-version", "tools/docker", "tools/helm", "tools/gh")) {
            assertThat(write(tool, """
                    #!/bin/sh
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
        settings.put("PATH", folder.resolve("tools") + ":" + System.getenv("PATH"));
        List.of("MAVEN_REPOSITORY", "IMAGE_REPOSITORY", "CHART_REPOSITORY", "RELEASE_REPOSITORY", "REGISTRY_USERNAME",
                "GITHUB_REPOSITORY", "GITHUB_SERVER_URL").forEach(name -> settings.put(name, ""));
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
            "push-files, RELEASE_REPOSITORY"})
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
                "docker login localhost:1 --username robot --password-stdin\ninput: sesame\n",
                "docker push " + image + "-arm64\n", "docker push " + controller + "-arm64\n");
        assertThat(release("push-image-index amd64 arm64", 0))
                .contains("create --tag " + controller + " " + controller + "-amd64 " + controller + "-arm64\n")
                .endsWith("create --tag " + image + " " + image + "-amd64 " + image + "-arm64\n");
        assertThat(release("push-chart", 0)).isEqualTo("""
                helm registry login localhost:2 --username robot --password-stdin
                input: sesame
                helm push target/release/roster-1.2.3.tgz oci://localhost:2/charts
                """);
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

        assertThat(release("push-files", 0)).startsWith("gh release create v1.2.3 --repo team/roster ").endsWith("""
                notes.md target/release/roster-1.2.3.tgz
                See [this](https://github.com/team/roster/blob/v1.2.3/docs/a.md#b) and [that](https://example.org).
                """);
    }
}
