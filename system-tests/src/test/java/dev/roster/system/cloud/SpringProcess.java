package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.JavaProcess;
import dev.roster.test.FreePorts;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;

/** A Spring Boot application of one source file, on loopback, with the jars that Maven has resolved for it. */
public final class SpringProcess implements AutoCloseable {

    private static final Path RIVALS = Path.of("../benchmarks");
    private static final Duration PATIENCE = Duration.ofMinutes(5);

    private final JavaProcess java;
    private final int port;

    private SpringProcess(JavaProcess java, int port) {
        this.java = java;
        this.port = port;
        Runtime.getRuntime().addShutdownHook(new Thread(java::close, "kill-spring"));
    }

    /**
     * Starts the real Eureka server, without peers. Returns at once.
     *
     * @param properties each {@code name=value}
     */
    public static SpringProcess eurekaServer(Path directory, String... properties) throws IOException {
        return rival("eureka-server", "dev.roster.benchmarks.eureka.EurekaRival", directory, properties);
    }

    /**
     * Starts the real Config server. Returns at once.
     *
     * @param properties each {@code name=value}; they name its repository
     */
    public static SpringProcess configServer(Path directory, String... properties) throws IOException {
        return rival("config-server", "dev.roster.benchmarks.rival.ConfigServer", directory, properties);
    }

    private static SpringProcess rival(String name, String main, Path directory, String... properties)
            throws IOException {
        Path sources = RIVALS.resolve(name + "/src/main").toAbsolutePath();
        List<Path> classPath = new ArrayList<>(jars("spring-cloud/" + name));
        classPath.add(sources.resolve("resources"));
        return start(sources.resolve("java/" + main.replace('.', '/') + ".java"), main, classPath,
                directory.resolve(name), List.of(properties));
    }

    /** Returns the class path of a module below {@code system-tests}. */
    static List<Path> jars(String module) throws IOException {
        return Stream.of(Files.readString(Path.of(module, "target/class-path")).split(File.pathSeparator)).map(Path::of)
                .toList();
    }

    /** Compiles a source file into a directory, and returns the class path to run it. */
    static String compile(Path source, List<Path> jars, Path directory) throws IOException {
        Path classes = Files.createDirectories(directory.resolve("classes")).toAbsolutePath();
        String classPath = Stream.concat(Stream.of(classes), jars.stream()).map(Path::toString)
                .collect(Collectors.joining(File.pathSeparator));
        assertThat(ToolProvider.getSystemJavaCompiler().run(null, null, null, "--release", "17", "-proc:none",
                "-parameters",
                "-cp", classPath, "-d", classes.toString(), source.toString())).as("compiling %s", source).isZero();
        return classPath;
    }

    static SpringProcess start(Path source, String main, List<Path> jars, Path directory, List<String> properties)
            throws IOException {
        String classPath = compile(source, jars, directory);
        int port = FreePorts.next();
        List<String> arguments = new ArrayList<>(
                List.of("-Xms128m", "-Xmx512m", "-Duser.home=" + directory.toAbsolutePath(), "-cp", classPath, main,
                        "--server.address=127.0.0.1",
                        "--server.port=" + port, "--logging.level." + main + "=info"));
        properties.forEach(property -> arguments.add("--" + property));
        return new SpringProcess(JavaProcess.start(Runtime.version().feature(), directory, arguments), port);
    }

    /** Waits until Spring Boot says that the application has started. */
    public SpringProcess awaitReady() {
        await().atMost(PATIENCE).until(() -> output().contains(" running for ") || !java.process().isAlive());
        assertThat(java.process().isAlive()).as(this::output).isTrue();
        return this;
    }

    /** Returns {@code http://127.0.0.1:<port>}. */
    public URI address() {
        return URI.create("http://127.0.0.1:" + port);
    }

    /** Returns what it has printed. */
    public String output() {
        return java.output();
    }

    /** Asks it to shut down (SIGTERM). Returns at once. */
    void stop() {
        java.process().destroy();
    }

    @Override
    public void close() {
        java.close();
    }
}
