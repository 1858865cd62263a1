package dev.roster.test;

import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/**
 * Command lines of JVMs that start quickly and end with the test's JVM, for tests that supply all settings themselves.
 */
public final class JavaCommand {

    private static final Path JVM_OPTIONS = Path.of("..", "registry-server", "jvm.options");

    private JavaCommand() {}

    /**
     * Returns the command of a {@link RosterProcess} up to its first setting: the same jar and the same class cache.
     */
    public static List<String> ofServer() throws IOException {
        String[] options = Files.readAllLines(JVM_OPTIONS).stream().filter(line -> line.startsWith("-"))
                .toArray(String[]::new);
        return RosterProcess.builder().jvmOptions(options).command(0, 0, Path.of(""), List.of()).stream()
                .takeWhile(word -> !word.startsWith("--server.port=")).distinct().toList();
    }

    /** Returns the command that runs the executable jar of a Spring Boot application. */
    public static List<String> ofApplication(Path jar) throws URISyntaxException {
        Path supervisor = Path.of(Supervised.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        return List.of(JavaFinder.ofThisMachine().find().toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                "-XX:MetaspaceSize=256m", "-XX:+PerfDisableSharedMem", "-Xmx256m", "-cp", jar + ":" + supervisor,
                Supervised.class.getName(), "org.springframework.boot.loader.launch.JarLauncher");
    }
}
