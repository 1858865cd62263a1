package dev.roster.system.quickstart;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.Tools;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.xpath.XPath;
import javax.xml.xpath.XPathFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.w3c.dom.Document;

/**
 * The steps {@code jars}, {@code sbom}, {@code chart} and {@code sign} of {@code build/release} run
 * with the real tools and a throw-away key. Their repository meets
 * <a href="https://central.sonatype.org/publish/requirements/">the requirements of Maven Central</a>, and an application builds
 * against it.
 */
@Tag("long")
class ReleaseIT {
    private static final String VERSION = System.getProperty("roster.version");
    private static final Duration PATIENCE = Duration.ofMinutes(20);
    private static final Map<String, String> OWNER = Map.of("PROJECT_URL", "https://example.org/roster", "SCM_URL",
            "https://example.org/roster.git", "OWNER_NAME", "Example & Sons", "OWNER_EMAIL", "owner@example.org");

    private final Map<String, String> settings = new HashMap<>(OWNER);

    @TempDir
    private Path folder;
    private Workspace workspace;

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
    void leadsToSignedPackagesThatAnApplicationCanUse() throws Exception {
        Tools.require("gpg");
        Path helm = Tools.requireFromConda("kubernetes-1.34", "helm");
        settings.put("PATH", System.getenv("PATH") + File.pathSeparator + helm.getParent());
        workspace = Workspace.prepare(folder);
        createKey();

        for (String step : List.of("jars", "sbom", "chart")) {
            run("roster/build/release " + step);
        }
        settings.put("SIGNING_KEY", Files.readString(folder.resolve("secret.asc")));
        assertThat(run("! SIGNING_PASSPHRASE=wrong roster/build/release sign")).contains("cannot sign");
        run("SIGNING_PASSPHRASE=sesame roster/build/release sign");

        assertSigned(folder.resolve("roster/target/release/SHA256SUMS"));
        assertThat(run("cd roster/target/release && sha256sum --check SHA256SUMS")).contains(
                "roster-" + VERSION + ".tgz: OK", "registry-server-" + VERSION + "-exec.jar: OK", ".cdx.json: OK",
                "roster-cli-" + VERSION + ".tar.gz: OK", "roster-cli-" + VERSION + ".zip: OK");
        Path repository = Files.move(folder.resolve("roster/target/maven"), folder.resolve("packages"));
        List<Path> artifacts = Workspace.list(repository.resolve("dev/roster"));
        assertThat(artifacts).map(artifact -> artifact.getFileName().toString()).contains("roster-bom",
                "registry-client-starter", "registry-client-starter-boot3", "registry-test", "registry-server");
        for (Path artifact : artifacts) {
            assertMeetsRequirements(artifact);
        }
        assertApplicationBuilds();
    }

    /** The key ring keeps only the public key, as a user's would. */
    private void createKey() throws Exception {
        run("""
                set -e
                mkdir -m 700 owner user
                trap 'gpgconf --homedir owner --kill gpg-agent' EXIT
                gpg='gpg --homedir owner --batch --pinentry-mode loopback --passphrase sesame'
                $gpg --quick-generate-key 'Throw-away <owner@example.org>' rsa2048 sign 1d
                $gpg --armor --export-secret-keys >secret.asc
                $gpg --export | gpg --homedir user --batch --no-autostart --import""");
    }

    private void assertMeetsRequirements(Path artifact) throws Exception {
        Path version = artifact.resolve(VERSION);
        String name = artifact.getFileName() + "-" + VERSION;
        assertThat(Workspace.list(artifact)).containsExactly(version);
        assertPom(version.resolve(name + ".pom"));
        if (!artifact.endsWith("roster-bom")) {
            assertThat(entries(version.resolve(name + ".jar"))).anyMatch(entry -> entry.endsWith(".class"));
            assertThat(entries(version.resolve(name + "-sources.jar"))).anyMatch(entry -> entry.endsWith(".java"));
            String documentation = name.matches("(registry-server|registry-cli|admin-ui)-.*")
                    ? "README.md"
                    : "dev/roster/.*\\.html";
            assertThat(entries(version.resolve(name + "-javadoc.jar"))).anyMatch(entry -> entry.matches(documentation));
        }
        for (Path file : Workspace.list(version)) {
            if (!file.toString().matches(".*\\.(asc|md5|sha1)")) {
                assertSigned(file);
                assertChecksum(file, "MD5", ".md5");
                assertChecksum(file, "SHA-1", ".sha1");
            }
        }
    }

    private void assertPom(Path file) throws Exception {
        Document pom = DocumentBuilderFactory.newInstance().newDocumentBuilder().parse(file.toFile());
        XPath path = XPathFactory.newInstance().newXPath();
        for (String field : List.of("artifactId", "name", "description", "licenses/license/name",
                "licenses/license/url")) {
            assertThat(path.evaluate("/project/" + field, pom)).as("%s of %s", field, file).isNotBlank();
        }
        String connection = "scm:git:" + OWNER.get("SCM_URL");
        for (Map.Entry<String, String> field : Map.of("groupId", "dev.roster", "version", VERSION, "url",
                OWNER.get("PROJECT_URL"), "scm/url", OWNER.get("SCM_URL"), "scm/connection", connection,
                "scm/developerConnection", connection, "scm/tag", "v" + VERSION, "developers/developer/name",
                OWNER.get("OWNER_NAME"), "developers/developer/email", OWNER.get("OWNER_EMAIL")).entrySet()) {
            assertThat(path.evaluate("/project/" + field.getKey(), pom)).as("%s of %s", field.getKey(), file)
                    .isEqualTo(field.getValue());
        }
        assertThat(file).content().doesNotContain("<parent>", "<repositories>", "SNAPSHOT", "${revision}");
        for (int i = 1; !path.evaluate(ours(i), pom).isEmpty(); i++) {
            assertThat(folder.resolve("packages/dev/roster").resolve(path.evaluate(ours(i), pom)))
                    .as("a dependency of %s", file).isDirectory();
        }
    }

    private static String ours(int position) {
        return "(//dependency[groupId='dev.roster'])[" + position + "]/artifactId";
    }

    private void assertSigned(Path file) throws Exception {
        assertThat(run("gpg --homedir user --batch --status-fd 1 --verify '" + file + ".asc' '" + file + "'"))
                .contains("GOODSIG");
    }

    private static void assertChecksum(Path file, String algorithm, String ending) throws Exception {
        assertThat(Path.of(file + ending))
                .hasContent(
                        HexFormat.of()
                                .formatHex(MessageDigest.getInstance(algorithm).digest(Files.readAllBytes(file))));
    }

    /** Libraries of others come from the workspace's repository, which has nothing of Roster, and else from Central. */
    private void assertApplicationBuilds() throws Exception {
        try (Newcomer newcomer = new Newcomer(workspace)) {
            newcomer.saveFiles("docs/start/packages.md", "xml", "java");
        }
        String others = "<id>others</id><url>" + workspace.localRepository().toUri()
                + "</url><releases><checksumPolicy>ignore</checksumPolicy></releases>";
        Files.writeString(folder.resolve("settings.xml"), """
                <settings><profiles><profile>
                  <id>others</id><activation><activeByDefault>true</activeByDefault></activation>
                  <repositories><repository>%s</repository></repositories>
                  <pluginRepositories><pluginRepository>%s</pluginRepository></pluginRepositories>
                </profile></profiles></settings>""".formatted(others, others));
        Path empty = Files.createDirectory(folder.resolve("empty"));

        assertThat(run("roster/mvnw -f billing --global-settings settings.xml '-Dmaven.repo.local=" + empty + "' test"))
                .contains("Tests run: 1, Failures: 0, Errors: 0");

        assertThat(empty.resolve("dev/roster/registry-server").resolve(VERSION).resolve("_remote.repositories"))
                .content().containsPattern("-exec\\.jar>roster-\\p{XDigit}+=");
    }

    private String run(String command) throws Exception {
        Path output = folder.resolve("output.log");
        ProcessBuilder shell = workspace.shell(command).redirectErrorStream(true).redirectOutput(output.toFile());
        shell.environment().putAll(settings);
        Process process = shell.start();
        try {
            boolean succeeded = process.waitFor(PATIENCE) && process.exitValue() == 0;
            assertThat(succeeded).as("%s%n%s", command, Files.readString(output)).isTrue();
            return Files.readString(output);
        } finally {
            process.descendants().forEach(ProcessHandle::destroyForcibly);
            process.destroyForcibly();
        }
    }

    private static List<String> entries(Path jar) throws IOException {
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            return zip.stream().map(ZipEntry::getName).toList();
        }
    }
}
