package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** The pages in {@code docs/start} work as they stand, with the packages that {@code bin/roster install} publishes. */
@Tag("e2e")
@Tag("matrix")
class QuickstartIT {
    private static final List<String> LIBRARIES = List.of("registry-api", "registry-client", "registry-client-starter",
            "registry-client-starter-boot3", "registry-test");

    @TempDir
    private Path folder;

    /** JUnit would warn of each link into the shared repository. */
    @AfterEach
    void removeLinks() throws IOException {
        try (Stream<Path> files = Files.walk(folder, 3)) {
            for (Path link : files.filter(Files::isSymbolicLink).toList()) {
                Files.delete(link);
            }
        }
    }

    @Test
    void leadsToAnApplicationThatCallsAnother() throws Exception {
        Workspace workspace = Workspace.prepare(folder);

        try (Newcomer newcomer = new Newcomer(workspace)) {
            newcomer.follow("docs/start/quickstart.md");
        }

        assertThat(Workspace.list(workspace.localRepository().resolve("dev/roster")))
                .as("only what the quickstart needs").noneMatch(artifact -> artifact.toString().endsWith("boot3"));
    }

    @Tag("long")
    @Test
    void worksWithGradle() throws Exception {
        Workspace.gradle();
        try (Newcomer newcomer = new Newcomer(Workspace.prepare(folder))) {
            newcomer.saveFiles("docs/start/quickstart.md", "java", "yaml");
            newcomer.follow("docs/start/gradle.md");
        }
    }

    @Tag("long")
    @Test
    @EnabledIfSystemProperty(named = Workspace.LONG_WAY, matches = "true", disabledReason = "builds the packages a second time")
    void packagesWorkFromAFolder() throws Exception {
        try (Newcomer newcomer = new Newcomer(Workspace.prepare(folder))) {
            newcomer.follow("docs/start/packages.md");
        }

        assertPackages(folder.resolve("packages"));
    }

    private static void assertPackages(Path repository) throws IOException {
        Path group = repository.resolve("dev/roster");
        List<String> expected = Stream
                .of(LIBRARIES, List.of("roster-bom", "registry-server", "registry-cli", "admin-ui"), serverModules())
                .flatMap(List::stream).toList();
        assertThat(Workspace.list(group)).map(path -> path.getFileName().toString())
                .containsExactlyInAnyOrderElementsOf(expected);

        for (String artifact : expected) {
            assertThat(file(group.resolve(artifact), ".pom")).content()
                    .contains("\n  <name>Roster ", "\n  <description>", "<licenses>", "<developers>")
                    .doesNotContain("roster.dev", "<parent>", "<repositories>", "<scope>import</scope>",
                            "<scope>test</scope>",
                            "${revision}");
        }
        String bom = Files.readString(file(group.resolve("roster-bom"), ".pom"));
        assertThat(bom).doesNotContainPattern("<groupId>(?!dev\\.roster<)");
        for (String library : LIBRARIES) {
            Path artifact = group.resolve(library);
            assertThat(bom).contains("<artifactId>" + library + "</artifactId>");
            assertThat(file(artifact, ".pom")).content().doesNotContain("<dependencyManagement>", "${");
            assertThat(entries(file(artifact, "-sources.jar"))).anyMatch(name -> name.matches("dev/roster/.*\\.java"));
            assertThat(entries(file(artifact, "-javadoc.jar"))).anyMatch(name -> name.matches("dev/roster/.*\\.html"));
        }
        assertThat(entries(file(group.resolve("registry-server"), "-exec.jar")))
                .anyMatch(name -> name.startsWith("BOOT-INF/lib/registry-server-http-"));
        assertThat(entries(file(group.resolve("registry-server-http"), System.getProperty("roster.version") + ".jar")))
                .contains("openapi.yaml");
    }

    /** The server's pom depends on them, so they are published with it. Flattened poms need no parent. */
    private static List<String> serverModules() throws IOException {
        return Pattern.compile("<module>registry-server/[a-z-]+/([a-z]+)<")
                .matcher(Files.readString(Path.of("..", "pom.xml"))).results()
                .map(module -> "registry-server-" + module.group(1)).toList();
    }

    private static Path file(Path artifact, String ending) throws IOException {
        try (Stream<Path> files = Files.walk(artifact)) {
            return files.filter(file -> file.toString().endsWith(ending)).findAny()
                    .orElseThrow(() -> new AssertionError(artifact + " has no file that ends with " + ending));
        }
    }

    private static List<String> entries(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }
}
