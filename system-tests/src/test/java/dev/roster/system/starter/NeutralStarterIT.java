package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.security.Role;
import dev.roster.system.JavaProcess;
import dev.roster.test.RosterServerExtension;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Adding the starter changes nothing else. The application in {@code applications/neutral} runs with and without Roster's
 * jars, and has the same beans, bindings, functions, routes, filter chains and threads, apart from Roster's own.
 */
@Tag("long")
class NeutralStarterIT {

    /** The jars of each library. Its name is also its profile in the application. */
    private static final Map<String, String> LIBRARIES = Map.of(
            "servlet", "tomcat-embed-(core|websocket)|(spring|boot)-(tomcat|webmvc|servlet)",
            "reactive", "(spring|boot)-(webflux|webclient|webtestclient)|netty",
            "stream", "cloud-stream",
            "function", "cloud-function-(context|core)",
            "function-web", "cloud-function-web",
            "integration", "integration",
            "gateway", "gateway-server-(webflux|\\d)",
            "gateway-mvc", "gateway-server-(web)?mvc",
            "batch", "batch|jdbc|HikariCP|boot-sql|spring-data",
            "security", "security-(config|core|web|\\d)");

    /** The beans that the starter replaces or decorates, and Spring Cloud's endpoint for any service registry. */
    private static final Pattern REPLACED = Pattern
            .compile("bean (blockingLoadBalancerClient|loadBalancerRequestFactory"
                    + "|configDataContextRefresher|configurationPropertiesRebinder|refreshScope|loggingRebinder|httpHandler"
                    + "|\\S+ServiceRegistryEndpointConfiguration) ");

    @RegisterExtension
    static final RosterServerExtension ROSTER = new RosterServerExtension();

    @TempDir
    Path directory;

    /** Each has facts that show its library at work. Lanes add beans, so they are on unless it turns them off. */
    enum Setup {
        STREAM_CONSUMER("reactive stream function integration", List.of("--consume=true"), "inputs [payments-in-0]"),

        STREAM_WITHOUT_FUNCTIONS("reactive stream function integration", List.of("--roster.lanes.enabled=false"),
                "inputs []", "outputs []"),

        FUNCTION("reactive function function-web", List.of(), "default function greet"),

        INTEGRATION("servlet integration", List.of(), "message handled on scheduling"),

        GATEWAY("reactive gateway security", route("webflux"), "route shop lb://stock",
                "security org.springframework.security.web.server.authorization.AuthorizationWebFilter"),

        GATEWAY_MVC("servlet gateway-mvc security", route("webmvc"), "route /shop/**",
                "security org.springframework.security.web.access.intercept.AuthorizationFilter"),

        BATCH("batch", List.of(), "step sum on main");

        private final String libraries;
        private final String arguments;
        private final String facts;

        Setup(String libraries, List<String> arguments, String... facts) {
            this.libraries = libraries;
            this.arguments = String.join(" ", arguments);
            this.facts = String.join("\n", facts);
        }

        private static List<String> route(String gateway) {
            return Stream.of("id=shop", "uri=lb://stock", "predicates[0]=Path=/shop/**", "filters[0]=StripPrefix=1")
                    .map(setting -> "--spring.cloud.gateway.server." + gateway + ".routes[0]." + setting).toList();
        }

        boolean uses(Path jar) {
            List<String> used = List.of(libraries.split(" "));
            return LIBRARIES.entrySet().stream().noneMatch(library -> !used.contains(library.getKey())
                    && Pattern.compile(library.getValue()).matcher(jar.getFileName().toString()).find());
        }
    }

    static Stream<Arguments> setups() {
        return Stream.of(BootLine.values())
                .flatMap(line -> Stream.of(Setup.values()).map(setup -> Arguments.of(line, setup)));
    }

    @ParameterizedTest
    @MethodSource("setups")
    void librariesAreSetUpAsWithoutTheStarter(BootLine line, Setup setup) throws Exception {
        Path classes = compile(line);
        List<Path> jars = Stream.concat(Stream.of(classes), line.jars("neutral").stream().filter(setup::uses)).toList();

        try (JavaProcess plain = start("plain", setup, jars.stream().filter(jar -> !isRoster(jar)).toList());
                JavaProcess roster = start("roster", setup, jars, "--spring.config.import=optional:roster:",
                        "--roster.client.addresses=" + ROSTER.address(),
                        "--roster.client.token=" + ROSTER.issueToken(Role.APPLICATION),
                        "--roster.discovery.host=127.0.0.1", "--roster.discovery.drain=0s")) {
            List<String> without = facts(plain);
            List<String> with = facts(roster);

            assertThat(setup.facts.lines())
                    .allSatisfy(fact -> assertThat(without).anyMatch(found -> found.startsWith(fact)));
            assertThat(with).anyMatch(fact -> fact.startsWith("bean rosterServiceView"));
            // Files, because the failure then shows only the lines that differ.
            assertThat(Files.write(directory.resolve("with"), foreign(with)))
                    .hasSameTextualContentAs(Files.write(directory.resolve("without"), foreign(without)));
        }
    }

    /** Only beans and filters can be Roster's own. A binding or function with its name is a fault. */
    private static List<String> foreign(List<String> facts) {
        return facts.stream().filter(fact -> !fact.matches("(bean|(global |header )?filter) .*[rR]oster.*")
                && !REPLACED.matcher(fact).lookingAt()).toList();
    }

    /** In a build of several modules, the entry may be a folder of classes. */
    private static boolean isRoster(Path jar) {
        return jar.toString().matches(".*registry-(api|client).*");
    }

    private Path compile(BootLine line) throws IOException {
        Path classes = Files.createDirectory(directory.resolve("classes"));
        Path source = Files.writeString(directory.resolve("Neutral.java"),
                line.adapt(Files.readString(Path.of("applications", "neutral", "Neutral.java"))));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-parameters",
                "-proc:none", "-cp", classPath(line.jars("neutral")), "-d", classes.toString(), source.toString()))
                .isZero();
        return classes;
    }

    private JavaProcess start(String name, Setup setup, List<Path> jars, String... settings) throws IOException {
        Path home = Files.createDirectory(directory.resolve(name));
        List<String> command = new ArrayList<>(
                List.of("-Duser.home=" + home, "-Droster.lanes.enabled=true", "-cp", classPath(jars), "neutral.Neutral",
                        "--spring.application.name=neutral", "--server.address=127.0.0.1", "--server.port=0",
                        "--spring.profiles.active=" + setup.libraries.replace(' ', ',')));
        command.addAll(List.of(setup.arguments.split(" ")));
        command.addAll(List.of(settings));
        return JavaProcess.start(Runtime.version().feature(), home, command);
    }

    private static List<String> facts(JavaProcess process) throws IOException, InterruptedException {
        assertThat(process.awaitExit()).as(process::output).isZero();
        return Files.readAllLines(process.log().resolveSibling("setup"));
    }

    private static String classPath(List<Path> jars) {
        return jars.stream().map(Path::toString).collect(Collectors.joining(File.pathSeparator));
    }
}
