package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.system.JavaProcess;
import dev.roster.test.RosterServerExtension;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A Kotlin data class of properties behaves like a record. */
@Tag("long")
class KotlinIT {

    @RegisterExtension
    final RosterServerExtension roster = new RosterServerExtension();

    /** The compiled classes and Kotlin's run-time libraries. */
    private static List<Path> kotlin;

    private long version;

    @BeforeAll
    static void compile(@TempDir Path directory) throws Exception {
        String classPath = Files.readString(Path.of("applications/kotlin/target/class-path"));
        Path classes = directory.resolve("classes");
        String withStarter = String.join(File.pathSeparator,
                BootLine.BOOT_4_2.jars().stream().map(Path::toString).toList()) + File.pathSeparator + classPath;
        try (JavaProcess compiler = JavaProcess.start(Runtime.version().feature(), directory,
                List.of("-cp", classPath, "org.jetbrains.kotlin.cli.jvm.K2JVMCompiler", "-no-stdlib", "-no-reflect",
                        "-jvm-target", "17", "-java-parameters", "-cp", withStarter, "-d", classes.toString(),
                        Path.of("applications/pricing/Prices.kt").toAbsolutePath().toString()))) {
            assertThat(compiler.awaitExit()).as(compiler::output).isZero();
        }
        kotlin = Stream.concat(Stream.of(classes), Stream.of(classPath.split(File.pathSeparator)).map(Path::of)
                .filter(jar -> jar.getFileName().toString().matches("kotlin-(stdlib|reflect)-.*"))).toList();
    }

    @ParameterizedTest
    @EnumSource
    void bindsRejectsAndRefreshes(BootLine line, @TempDir Path home) throws Exception {
        version = roster.client().configs().create("pricing", yaml("prices.discount: 5")).version();
        try (Application pricing = new Application(roster, "default", "pricing", line, home,
                Stream.concat(line.jars().stream(), kotlin.stream()).toList()).issueToken().start()) {
            assertThat(pricing.get("/prices")).isEqualTo("Prices(discount=5, currency=EUR)");

            publish("prices: {discount: 10, currency: CHF}");
            awaitPrices(pricing, "Prices(discount=10, currency=CHF)");

            reject("prices.discount: many", "expected int");
            reject("prices.discount: 99", "must be less than or equal to 50");
            reject("prices: {discount: 1, currency: francs}", "expected three letters");
            // The discount has no default. Spring blames the whole prefix, as it does at a start.
            reject("prices.currency: USD", "property=prices,");
            assertThat(pricing.get("/prices")).isEqualTo("Prices(discount=10, currency=CHF)");

            publish("prices.discount: 20");
            awaitPrices(pricing, "Prices(discount=20, currency=EUR)");
        }
    }

    private static PublishRequest yaml(String content) {
        return new PublishRequest(ConfigFormat.YAML, content, null);
    }

    private void publish(String content) {
        version = roster.client().configs().publish("pricing", version, yaml(content)).version();
    }

    private void reject(String content, String reason) {
        publish(content);
        await().atMost(Application.PATIENCE).untilAsserted(
                () -> assertThat(roster.client().configs().adoption("pricing").pending()).anySatisfy(client -> {
                    assertThat(client.fetchedVersion()).isEqualTo(version);
                    assertThat(client.errors().toString()).contains(reason);
                }));
    }

    private static void awaitPrices(Application pricing, String expected) {
        await().atMost(Application.PATIENCE)
                .untilAsserted(() -> assertThat(pricing.get("/prices")).isEqualTo(expected));
    }
}
