package dev.roster.system.versions;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.registry.Instance;
import dev.roster.api.security.Role;
import dev.roster.client.PageRequest;
import dev.roster.client.RosterClient;
import dev.roster.system.JavaProcess;
import dev.roster.test.RosterServerExtension;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A real application on each line of Spring Boot, with the jars that Maven resolves for it in {@code boot-lines}, and the real
 * server. One for each line; servlet and reactive on both Javas with {@code -Droster.matrix.wide=true}.
 */
@Tag("compat")
@Tag("matrix")
class BootLinesIT {

    private static final Path LINES = Path.of("boot-lines");
    private static final int OLDEST = 17;
    private static final int NEWEST = Runtime.version().feature();
    private static final Duration SOON = Duration.ofSeconds(90);

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @TempDir
    Path directory;

    enum Web {
        SERVLET("webflux|netty", "server.servlet.context-path", "Tomcat"),

        REACTIVE("tomcat|webmvc|servlet", "spring.webflux.base-path", "Netty");

        private final Pattern otherJars;
        private final String pathProperty;
        private final String server;

        Web(String otherJars, String pathProperty, String server) {
            this.otherJars = Pattern.compile(otherJars);
            this.pathProperty = pathProperty;
            this.server = server;
        }
    }

    static Stream<Arguments> applications() throws IOException {
        if (Boolean.getBoolean("roster.matrix.wide")) {
            return Stream.of("3.5", "4.0", "4.1", "4.2").flatMap(line -> Stream.of(Web.values())
                    .flatMap(web -> Stream.of(Arguments.of(line, web, OLDEST), Arguments.of(line, web, NEWEST))));
        }
        int old = JavaProcess.home(OLDEST).isPresent() ? OLDEST : NEWEST;
        return Stream.of(Arguments.of("3.5", Web.SERVLET, old), Arguments.of("4.0", Web.REACTIVE, old),
                Arguments.of("4.1", Web.SERVLET, NEWEST), Arguments.of("4.2", Web.REACTIVE, NEWEST));
    }

    @ParameterizedTest(name = "Spring Boot {0}, {1}, Java {2}")
    @MethodSource("applications")
    void runsFromRegistrationToShutdown(String line, Web web, int java) throws IOException, InterruptedException {
        RosterClient admin = ROSTER.client()
                .inNamespace((web + line.replace(".", "") + "-" + java).toLowerCase(Locale.ROOT));
        admin.configs().create("shop", new PublishRequest(ConfigFormat.YAML, "greeting.text: hello", null));
        admin.configs().create("application", new PublishRequest(ConfigFormat.PROPERTIES, "greeting.name=Köln", null));

        try (JavaProcess shop = start(jars("boot-" + line), web, java, admin.namespace())) {
            await().atMost(SOON).until(() -> admin.registry().find("shop").isPresent() || !shop.process().isAlive());
            assertThat(shop.output()).contains("Started Shop", web.server + " started", "using Java " + java);
            Instance instance = admin.registry().get("shop").instances().getFirst();
            assertThat(instance.host()).isEqualTo("127.0.0.1");
            assertThat(instance.metadata().get("spring-boot.version")).startsWith(line + ".");
            assertThat(get(instance, "/call")).as(shop::output).isEqualTo("hello Köln");

            followsPublications(admin, instance);
            assertThat(get(instance, "/lock")).isEqualTo("true");
            assertThat(get(instance, "/lock")).isEqualTo("false");
            assertThat(admin.coordination().sessions(PageRequest.first()).items()).hasSize(1);
            assertThat(get(instance, "/actuator/health/roster")).contains("\"status\":\"UP\"", "tokenExpiresAt");
            assertThat(get(instance, "/actuator/roster")).contains(instance.id());

            int before = shop.output().length();
            shop.process().destroy();
            shop.awaitExit();
            assertThat(shop.output().substring(before))
                    .containsSubsequence("Deregistered", "Graceful shutdown complete")
                    .doesNotContain("ERROR", "Exception");
            assertThat(shop.output()).doesNotContain("Exception in thread");
            assertThat(admin.registry().find("shop")).isEmpty();
            assertThat(admin.coordination().sessions(PageRequest.first()).items()).isEmpty();
        }
    }

    /** An error of the application comes first: the refreshes after it still happen. */
    private static void followsPublications(RosterClient admin, Instance instance) {
        admin.configs().publish("shop", 1, new PublishRequest(ConfigFormat.YAML, "greeting.text: error", null));
        await().atMost(SOON).until(() -> admin.configs().adoption("shop").failed() == 1);
        awaitGreeting(instance, "hello Köln");
        admin.configs().publish("shop", 2, new PublishRequest(ConfigFormat.YAML, "greeting.text: welcome", null));
        awaitGreeting(instance, "welcome Köln");
        admin.configs().publish("application", 1,
                new PublishRequest(ConfigFormat.PROPERTIES, "greeting.name=上海", null));
        awaitGreeting(instance, "welcome 上海");
        admin.configs().deleteInUse("shop", 3);
        awaitGreeting(instance, "default 上海");
    }

    @Test
    void stopsWithTheStarterForBoot4OnBoot3() throws IOException, InterruptedException {
        assertStops(jars("boot-3.5-wrong-starter"),
                "Roster's registry-client-starter needs Spring Boot 4.0, 4.1 or 4.2, but this application runs on 3.5.",
                "Depend on dev.roster:registry-client-starter-boot3 instead.");
    }

    @Test
    void stopsWithTheStarterForBoot3OnBoot4() throws IOException, InterruptedException {
        Predicate<Path> starter = jar -> jar.getFileName().toString().startsWith("registry-client-starter");

        assertStops(
                Stream.concat(jars("boot-3.5").stream().filter(starter),
                        jars("boot-4.2").stream().filter(starter.negate())).toList(),
                "Roster's registry-client-starter-boot3 needs Spring Boot 3.5, but this application runs on 4.2.",
                "Depend on dev.roster:registry-client-starter instead.");
    }

    @Test
    void stopsOnBoot3WithoutTheAnnotationsThatTheClientNeeds() throws IOException, InterruptedException {
        assertStops(
                jars("boot-3.5").stream().filter(jar -> !jar.getFileName().toString().startsWith("jackson-annotations"))
                        .toList(),
                "Roster's client needs jackson-annotations 2.21 or newer");
    }

    private void assertStops(List<Path> jars, String... message) throws IOException, InterruptedException {
        try (JavaProcess shop = start(jars, Web.SERVLET, NEWEST, "default")) {
            assertThat(shop.awaitExit()).isOne();
            assertThat(shop.output()).contains(message).doesNotContain("\tat ");
        }
    }

    private JavaProcess start(List<Path> jars, Web web, int java, String namespace) throws IOException {
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", String.valueOf(OLDEST),
                "-proc:none",
                "-cp", classPath(jars.stream()), "-d", directory.toString(), LINES.resolve("Shop.java").toString()))
                .isZero();
        Files.write(directory.resolve("application.properties"), List.of("spring.application.name=shop",
                "spring.config.import=roster:", "server.address=127.0.0.1", "server.port=0",
                web.pathProperty + "=/base",
                "management.endpoint.health.show-details=always",
                "management.endpoints.web.exposure.include=health,roster",
                "roster.client.addresses=" + ROSTER.address(), "roster.client.namespace=" + namespace,
                "roster.client.token=" + ROSTER.issueToken(Role.APPLICATION), "roster.client.last-good.enabled=false",
                "roster.config.timeout=30s", "roster.discovery.drain=0s"));
        Stream<Path> own = jars.stream().filter(jar -> !web.otherJars.matcher(jar.getFileName().toString()).find());
        return JavaProcess.start(java, directory,
                List.of("-cp", classPath(Stream.concat(Stream.of(directory), own)), "shop.Shop"));
    }

    private static List<Path> jars(String module) throws IOException {
        return Stream.of(Files.readString(LINES.resolve(module + "/target/class-path")).split(File.pathSeparator))
                .map(Path::of).toList();
    }

    private static String classPath(Stream<Path> entries) {
        return entries.map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }

    private static void awaitGreeting(Instance instance, String expected) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(get(instance, "/greeting")).isEqualTo(expected));
    }

    private static String get(Instance instance, String path) throws IOException, InterruptedException {
        URI uri = URI.create("http://127.0.0.1:" + instance.port() + "/base" + path);
        try (HttpClient http = HttpClient.newHttpClient()) {
            return http.send(HttpRequest.newBuilder(uri).timeout(SOON).build(), HttpResponse.BodyHandlers.ofString())
                    .body();
        }
    }
}
