package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** A jar with generated bean definitions obeys settings and extensions like one without them. */
@Tag("long")
class SpringAotIT {
    private static final String WITH_AOT = "Starting AOT-processed";
    private static final String LOG_BEANS = "--logging.level.org.springframework.beans.factory.support=debug";
    private static final Pattern BEAN = Pattern.compile("Creating shared instance of singleton bean '(.*)'");
    private static final Path JAVA = Program.JDK.resolve("bin/java");
    private static final String QUICK = "-XX:TieredStopAtLevel=1";

    @TempDir
    static Path folder;

    private final int port = Program.freePort();

    SpringAotIT() throws IOException {}

    @BeforeAll
    static void compile() throws Exception {
        // The build machine's settings must not get into the jar.
        try (Program compiler = Program.start(folder, Map.of("ROSTER_SECURITY_ENABLED", "false"), JAVA, QUICK, "-jar",
                Program.SERVER_JAR, "assemble", jar().getParent(), "--spring-aot")) {
            compiler.end(0);
        }
    }

    static Stream<List<String>> switches() throws IOException {
        String absent = "127.0.0.1:" + Program.freePort();
        List<String> protocols = List.of("apollo", "config", "consul", "dns", "etcd", "eureka", "nacos", "zookeeper");
        List<String> many = new ArrayList<>(List.of("--roster.protocol.enabled=" + String.join(",", protocols),
                "--roster.backup.to=" + folder.resolve("backups"), "--roster.security.oidc.issuer=http://" + absent,
                "--roster.security.oidc.audience=roster", "--roster.console.oidc.issuer=http://" + absent,
                "--roster.console.oidc.client-id=console"));
        protocols.forEach(name -> many.add("--roster.protocol." + name + ".port=0"));
        List<String> ofChart = List.of("--spring.main.cloud-platform=kubernetes",
                "--roster.cluster.joins-by-itself=true",
                "--roster.deployment.manifest=", "--roster.protocol.enabled[0]=eureka",
                "--roster.protocol.eureka.port=0");
        return Stream.of(List.of(), ofChart, many);
    }

    @ParameterizedTest
    @MethodSource("switches")
    void createsTheSameBeans(List<String> settings) throws Exception {
        assertThat(beans(settings, true)).hasSizeGreaterThan(500)
                .containsExactlyInAnyOrderElementsOf(beans(settings, false));
    }

    private List<String> beans(List<String> settings, boolean aot) throws Exception {
        try (Program server = start(Stream.concat(
                Stream.of("-jar", jar(), LOG_BEANS, "--logging.level.dev.roster.server.boot=debug",
                        "--spring.aot.enabled=" + aot),
                settings.stream()).toArray())) {
            server.awaitReady(port);
            assertThat(server.output().contains(WITH_AOT)).isEqualTo(aot);
            assertThat(Program.get(port, "/api/v1/namespaces").statusCode()).isEqualTo(401);
            assertThat(server.output().contains(".SignInController'")).as("the console is loaded").isEqualTo(!aot);
            assertThat(Program.get(port, "/console/sign-in").body()).contains("type=\"password\"");
            // Left out: Spring's annotation processors, which the generated code replaces, and lazy controllers.
            return BEAN.matcher(server.output()).results().map(match -> match.group(1))
                    .filter(name -> !name
                            .matches("org\\.springframework\\..*\\.internal\\w+|dev\\.roster\\.console\\..*Controller"))
                    .toList();
        }
    }

    @Test
    void fallsBackForOtherSwitches() throws Exception {
        try (Program server = start("-jar", jar(), "--roster.security.enabled=false",
                "--management.endpoints.web.exposure.include[0]=health",
                "--management.endpoints.web.exposure.include[1]=loggers")) {
            server.awaitReady(port);
            assertThat(server.output())
                    .contains("without Spring AOT: management.endpoints.web.exposure.include is set");
            assertThat(Program.get(port, "/api/v1/namespaces").statusCode()).isEqualTo(200);
            assertThat(Program.get(port, "/actuator/loggers").statusCode()).isEqualTo(200);
        }
    }

    @Test
    void fallsBackForAnotherClassPath() throws Exception {
        try (Program server = start("-cp", jar() + File.pathSeparator + Files.createTempDirectory(folder, "classes"),
                "dev.roster.server.boot.ServerMain")) {
            server.awaitReady(port);
            assertThat(server.output()).contains("without Spring AOT: the class path has changed")
                    .doesNotContain(WITH_AOT);
        }
    }

    @Test
    void stillChecksTheSettings() throws Exception {
        try (Program server = start("-jar", jar(), "--roster.git.alowed-urls=file:")) {
            assertThat(server.end(1)).contains(WITH_AOT, "Rename it to roster.git.allowed-urls");
        }
    }

    @Test
    void usesTheBeansOfAnEmbeddingProgram() throws Exception {
        Path source = Files.writeString(folder.resolve("Embedding.java"), """
                import dev.roster.server.boot.RosterServer;
                import dev.roster.server.config.secret.KeyWrapping;

                public class Embedding {
                    @org.springframework.context.annotation.Bean
                    KeyWrapping kms() {
                        return KeyWrapping.unavailable("test");
                    }

                    public static void main(String[] args) {
                        RosterServer.builder().sources(Embedding.class).run(args).close();
                        System.exit(0);
                    }
                }
                """);
        try (Program server = start("-cp", jar(), source, LOG_BEANS)) {
            assertThat(server.end(0)).contains("singleton bean 'kms'").doesNotContain(WITH_AOT);
        }
    }

    private static Path jar() {
        return folder.resolve("server").resolve(Program.SERVER_JAR.getFileName());
    }

    private Program start(Object... arguments) throws IOException {
        List<Object> command = new ArrayList<>(
                List.of(JAVA, QUICK, "-XX:+UseSerialGC", "@" + Program.PROJECT.resolve("registry-server/jvm.options")));
        command.addAll(List.of(arguments));
        command.addAll(List.of("--server.port=" + port, "--roster.cluster.port=" + Program.freePort()));
        return Program.start(Files.createTempDirectory(folder, "member"), Map.of(), command.toArray());
    }
}
