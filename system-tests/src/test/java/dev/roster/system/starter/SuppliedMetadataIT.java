package dev.roster.system.starter;

import static dev.roster.system.starter.Application.PATIENCE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigMetadata;
import dev.roster.api.config.MetadataBuild;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.overview.ReaderHit;
import dev.roster.api.overview.SearchResult;
import dev.roster.client.ApiCall;
import dev.roster.system.JavaProcess;
import dev.roster.system.operations.ServerCommand;
import dev.roster.test.RosterServerExtension;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.jar.Attributes;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.CRC32;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The metadata of an ordinary application, built without the configuration processor, arrives by itself. */
@Tag("long")
class SuppliedMetadataIT {

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    /** Keeps the application from becoming ready while the file {@code hold} exists. It reads two more properties. */
    private static final String GATE = """
            package billing;

            @org.springframework.stereotype.Component
            class Gate implements org.springframework.boot.CommandLineRunner {
                @org.springframework.beans.factory.annotation.Value("${billing.currency:EUR}")
                String currency;

                @org.springframework.scheduling.annotation.Scheduled(cron = "${billing.cron:-}")
                public void run() {}

                public void run(String... arguments) throws InterruptedException {
                    System.out.println("sending before ready: " + Thread.getAllStackTraces().keySet().stream()
                            .anyMatch(thread -> thread.getName().equals("roster-metadata")));
                    // Polls, since the test holds this process back from becoming ready by a file.
                    while (new java.io.File("hold").exists()) {
                        Thread.sleep(50);
                    }
                }
            }
            """;

    private static final String DOCUMENT = """
            server.prot: 8080
            spring.datasource.hikari.maximum-pool-size: many
            billing.max-amount: many
            billing.max-amont: 1
            # These work.
            server.shutdown: graceful
            spring.datasource.hikari.data-source-properties.cachePrepStmts: true
            spring.datasource.url: jdbc:h2:mem:${billing.database}
            management.endpoint.health.group.ready.include: db
            management.endpoints.web.exposure.include: [health, info]
            logging.level.com.zaxxer: debug
            roster.config.metadata.enabled: true
            billing.database: bills
            billing.currency: CHF
            billing.cron: 0 0 * * * *
            bank.host: bank
            invoice.footer: Thanks
            """;

    private static final String SENT = "Roster has the property metadata";
    private static final String DEBUG = "--logging.level.dev.roster.spring.metadata=debug";

    @ParameterizedTest
    @EnumSource
    void findsMistakesAndNoWorkingProperty(BootLine line, @TempDir Path directory) throws Exception {
        String namespace = "boot-" + line.version().replace('.', '-');
        try (Application billing = new Application(ROSTER, namespace, "billing", line, directory).issueToken()) {
            Path jar = executableJar(line, directory);
            Path hold = Files.createFile(directory.resolve("hold"));
            try (JavaProcess first = JavaProcess.start(Runtime.version().feature(), directory,
                    List.of("-Duser.home=" + directory, "-jar", jar.toString(), DEBUG))) {
                awaitOutput(first, "sending before ready");
                assertThat(first.output()).contains("sending before ready: false");
                assertThat(builds(namespace)).isEmpty();

                Files.delete(hold);
                awaitOutput(first, SENT);
            }
            List<MetadataBuild> builds = builds(namespace);
            System.out.println("Boot " + line.version() + ": " + builds);
            assertThat(builds).singleElement().extracting(MetadataBuild::missingFiles).isEqualTo(0);

            for (String item : List.of("billing", "billing-production")) {
                var check = ROSTER.client().inNamespace(namespace).configs().check(item,
                        new PublishRequest(ConfigFormat.YAML, DOCUMENT, null));
                assertThat(check.publishable()).isTrue();
                assertThat(check.findings()).map(one -> one.problem() + ": " + one.expected()).containsExactly(
                        "server.prot is unknown: perhaps server.port",
                        "spring.datasource.hikari.maximum-pool-size has a wrong value: a whole number of 32 bits",
                        "billing.max-amount has a wrong value: a whole number of 32 bits",
                        "billing.max-amont is unknown: perhaps billing.max-amount");
            }

            for (String property : List.of("billing.maxAmount", "billing.currency", "invoice.footer")) {
                assertThat(ROSTER.client().api()
                        .ask(ApiCall.get("/search").query("namespace", namespace).query("text", property),
                                SearchResult.class)
                        .readers()).as(property).map(ReaderHit::application).containsExactly("billing");
            }

            // The same build from a plain class path has nothing new.
            awaitOutput(billing.launch(DEBUG), SENT);
            assertThat(builds(namespace)).isEqualTo(builds);
        }
    }

    private static void awaitOutput(JavaProcess process, String text) {
        await().atMost(PATIENCE).until(() -> process.output().contains(text) || !process.process().isAlive());
        assertThat(process.output()).contains(text);
    }

    private static List<MetadataBuild> builds(String namespace) {
        return ROSTER.client().api()
                .ask(ApiCall.get("/namespaces/{namespace}/config-metadata/billing", namespace), ConfigMetadata.class)
                .supplied().builds();
    }

    /** Adds the gate, and packs the application as Spring Boot's plugins do, with the launcher of the server's jar. */
    private static Path executableJar(BootLine line, Path directory) throws IOException {
        Path classes = directory.resolve("classes");
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none", "-cp",
                line.jars().stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator)), "-d",
                classes.toString(), Files.writeString(directory.resolve("Gate.java"), GATE).toString())).isZero();
        Manifest manifest = new Manifest();
        Attributes attributes = manifest.getMainAttributes();
        attributes.put(Attributes.Name.MANIFEST_VERSION, "1.0");
        attributes.put(Attributes.Name.MAIN_CLASS, "org.springframework.boot.loader.launch.JarLauncher");
        attributes.putValue("Start-Class", "billing.Billing");
        Path jar = directory.resolve("billing.jar");
        try (JarOutputStream out = new JarOutputStream(Files.newOutputStream(jar), manifest);
                ZipFile server = new ZipFile(ServerCommand.jar());
                Stream<Path> files = Files.walk(classes)) {
            for (ZipEntry entry : server.stream().toList()) {
                if (entry.getName().matches("org/springframework/boot/loader/.*|META-INF/services/java.nio.*")) {
                    store(out, entry.getName(), server.getInputStream(entry).readAllBytes());
                }
            }
            for (Path file : files.toList()) {
                String name = "BOOT-INF/" + directory.relativize(file);
                boolean folder = Files.isDirectory(file);
                store(out, folder ? name + "/" : name, folder ? new byte[0] : Files.readAllBytes(file));
            }
            for (Path library : line.jars()) {
                store(out, "BOOT-INF/lib/" + library.getFileName(), Files.readAllBytes(library));
            }
        }
        return jar;
    }

    private static void store(JarOutputStream out, String name, byte[] content) throws IOException {
        CRC32 checksum = new CRC32();
        checksum.update(content);
        ZipEntry entry = new ZipEntry(name);
        entry.setMethod(ZipEntry.STORED);
        entry.setSize(content.length);
        entry.setCrc(checksum.getValue());
        out.putNextEntry(entry);
        out.write(content);
    }
}
