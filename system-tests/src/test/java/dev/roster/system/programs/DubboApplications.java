package dev.roster.system.programs;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.system.JavaProcess;
import dev.roster.test.FreePorts;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import javax.tools.ToolProvider;

/** Processes of {@code dubbo/DubboApplication.java} that share a registry. Used by one thread. */
final class DubboApplications implements AutoCloseable {

    static final String INTERFACE = "com.example.shop.orders.OrderQueryFacadeService";

    /** Given 127.0.0.1 or localhost, Dubbo listens on all interfaces. Another name for loopback avoids that. */
    private static final String HOST = "dubbo.test";

    /** Dubbo 3 finds providers by application, through the mapping that they publish, or by interface as Dubbo 2 does. */
    private static final List<String> DISCOVERY_MODES = List.of("FORCE_APPLICATION", "FORCE_INTERFACE");

    /** On Java 25, Dubbo 3.3.6 fails to start unless optional JSON libraries are present. */
    private static final int JAVA = 17;

    /** The clients' defaults of a few seconds are too short for a dozen JVMs on a small machine. */
    private static final List<String> TIMEOUTS = List.of("-Dnacos.remote.client.grpc.server.check.timeout=20000",
            "-Dnacos.remote.client.grpc.timeout=20000", "-Ddubbo.consumer.timeout=20000");

    private final Path directory;
    private final String classPath;
    private final String registry;
    private final Map<String, JavaProcess> running = new LinkedHashMap<>();

    /** Takes the registry's URL, which Dubbo also uses for configuration and metadata. */
    DubboApplications(Path directory, String classPath, String registry) {
        this.directory = directory;
        this.classPath = classPath;
        this.registry = registry;
    }

    /** Compiles the program and returns its class path, or skips the test if Dubbo is missing. */
    static String compile(Path classes) throws IOException {
        Path list = Path.of("dubbo/target/class-path");
        assumeTrue(Files.exists(list), "Dubbo is missing: build with -Plong");
        assumeTrue(JavaProcess.home(JAVA).isPresent(), "there is no Java " + JAVA + " here");
        String jars = Files.readString(list);
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "-proc:none", "--release",
                Integer.toString(JAVA), "-cp", jars, "-d",
                classes.toString(), "dubbo/DubboApplication.java", "dubbo/OrderQueryFacadeService.java")).isZero();
        return classes + File.pathSeparator + jars;
    }

    void startProvider(String name, String application) throws IOException {
        start(name, application, "-Ddubbo.protocol.port=" + FreePorts.next(), "provider", name);
    }

    /** Starts one consumer for each discovery mode. */
    void startConsumers() throws IOException {
        for (String mode : DISCOVERY_MODES) {
            start(mode, "checkout", "-Ddubbo.application.service-discovery.migration=" + mode, "consumer");
        }
    }

    void kill(String provider) {
        Objects.requireNonNull(running.remove(provider)).close();
    }

    /** Waits until each consumer knows and reaches exactly these providers, given in alphabetical order. */
    void awaitProviders(String... names) {
        String expected = "report: " + names.length + " addresses, responses of " + List.of(names);
        for (String mode : DISCOVERY_MODES) {
            JavaProcess consumer = Objects.requireNonNull(running.get(mode));
            int earlier = consumer.output().length();
            await(consumer.log().toString()).atMost(ProgramCluster.TIMEOUT).pollInterval(Duration.ofMillis(500))
                    .failFast(this::assertAlive)
                    .untilAsserted(() -> assertThat(consumer.output().substring(earlier).lines()
                            .filter(line -> line.startsWith("report: ")).distinct()).contains(expected));
        }
    }

    @Override
    public void close() {
        running.values().forEach(JavaProcess::close);
    }

    private void assertAlive() {
        running.values().forEach(one -> assertThat(one.process().isAlive()).as(one::output).isTrue());
    }

    private void start(String name, String application, String option, String... arguments) throws IOException {
        Path home = Files.createDirectories(directory.resolve(name));
        Path hosts = Files.writeString(home.resolve("hosts"), "127.0.0.1 localhost " + HOST + "\n");
        List<String> command = new ArrayList<>(List.of("-Xmx192m", "-Duser.home=" + home,
                "-Djdk.net.hosts.file=" + hosts, "-DDUBBO_IP_TO_BIND=" + HOST, "-DDUBBO_IP_TO_REGISTRY=" + HOST,
                "-Dcom.alibaba.nacos.client.local.ip=127.0.0.1", "-Dorg.slf4j.simpleLogger.defaultLogLevel=info",
                "-Dorg.slf4j.simpleLogger.showDateTime=true",
                "-Ddubbo.application.logger=slf4j", "-Ddubbo.application.qos-enable=false",
                "-Ddubbo.application.name=" + application, "-Ddubbo.application.hostname=" + HOST,
                "-Ddubbo.protocol.name=dubbo",
                "-Ddubbo.registry.address=" + registry, option, "-cp", classPath,
                "com.example.shop.orders.DubboApplication"));
        command.addAll(0, TIMEOUTS);
        command.addAll(List.of(arguments));
        running.put(name, JavaProcess.start(JAVA, home, command));
    }
}
