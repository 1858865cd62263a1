package dev.roster.test;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Command lines of JVMs that start quickly and end with the test's JVM, for tests that supply all settings themselves.
 */
public final class JavaCommand {

    private static final Path JVM_OPTIONS = Path.of("..", "registry-server", "jvm.options");

    private JavaCommand() {}

    /** Returns the command of a {@link RosterProcess} up to its first setting. */
    public static List<String> ofServer() {
        return RosterProcess.builder().command(0, 0, Path.of(""), List.of()).stream()
                .takeWhile(word -> !word.startsWith("--server.port=")).toList();
    }

    /** Returns the jar of the distribution that tests run. */
    public static Path distribution() {
        return ServerProgram.find(ServerJar.find(), JavaFinder.ofThisMachine().find()).jar();
    }

    /**
     * Returns the Dockerfile's entry point, on the distribution that tests run. It differs in the full JDK, the
     * supervisor, and the first compiler tier.
     */
    public static List<String> ofImage() throws IOException {
        Path jar = distribution();
        String line = Files.readAllLines(Path.of("..", "docker", "Dockerfile")).stream()
                .filter(one -> one.startsWith("ENTRYPOINT ")).toList().getLast();
        List<String> command = new ArrayList<>(
                List.of(JavaFinder.ofThisMachine().find().toString(), "-XX:TieredStopAtLevel=1"));
        Pattern.compile("\"([^\"]*)\"").matcher(line).results().map(word -> word.group(1)).skip(1)
                .takeWhile(word -> !word.equals("-jar"))
                .forEach(word -> command.add(word.replace("/opt/roster", jar.getParent().toString())));
        command.addAll(ofServer().stream().dropWhile(word -> !word.startsWith("-Droster.test-kit=")).toList());
        return command;
    }

    /** Returns the command of another server's executable jar. It has no class cache, which costs four starts. */
    public static List<String> ofServer(Path jar) throws IOException {
        return ofJar(jar, Stream.concat(serverOptions().stream(), Stream.of("-Xmx512m")).toList());
    }

    private static List<String> serverOptions() throws IOException {
        return Files.readAllLines(JVM_OPTIONS).stream().filter(line -> line.startsWith("-")).toList();
    }

    /** Returns the command that runs the executable jar of a Spring Boot application. */
    public static List<String> ofApplication(Path jar) {
        return ofJar(jar, List.of("-XX:+PerfDisableSharedMem", "-Xmx256m"));
    }

    /** Returns the command of the Kubernetes controller, with its image's options and the chart's memory limit. */
    public static List<String> ofController(Path jar) throws IOException {
        return ofJar(jar,
                Stream.concat(Files.readAllLines(Path.of("..", "kubernetes-controller", "jvm.options")).stream()
                        .filter(line -> line.startsWith("-")), Stream.of("-XX:MaxRAM=256m")).toList());
    }

    private static List<String> ofJar(Path jar, List<String> options) {
        Path supervisor = Path.of(
                URI.create(Supervised.class.getProtectionDomain().getCodeSource().getLocation().toString()));
        List<String> command = new ArrayList<>(List.of(JavaFinder.ofThisMachine().find().toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m"));
        command.addAll(options);
        command.addAll(List.of("-cp", jar.toAbsolutePath() + ":" + supervisor, Supervised.class.getName(),
                "org.springframework.boot.loader.launch.JarLauncher"));
        return command;
    }
}
