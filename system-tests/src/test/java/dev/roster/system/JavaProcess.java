package dev.roster.system;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A JVM of a chosen version.
 *
 * @param log holds what it has printed
 */
public record JavaProcess(Process process, Path log) implements AutoCloseable {

    private static final Duration PATIENCE = Duration.ofMinutes(2);

    /** Starts it in a directory, or skips the test on a machine without that Java. */
    public static JavaProcess start(int java, Path directory, List<String> arguments) throws IOException {
        Optional<Path> home = home(java);
        assumeTrue(home.isPresent(), "there is no Java " + java + " here: set JAVA_" + java + "_HOME");
        List<String> command = new ArrayList<>(
                List.of(home.get().resolve("bin/java").toString(), "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC",
                        "-XX:MetaspaceSize=256m"));
        command.addAll(arguments);
        Path log = directory.resolve("output");
        return new JavaProcess(new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log.toFile()).start(), log);
    }

    /** Returns the home of a Java: that of the tests, that of a variable, or one beside that of the tests. */
    public static Optional<Path> home(int java) throws IOException {
        Path own = Path.of(System.getProperty("java.home"));
        if (java == Runtime.version().feature()) {
            return Optional.of(own);
        }
        try (Stream<Path> beside = Files.list(own.getParent())) {
            return Stream.concat(Stream.ofNullable(System.getenv("JAVA_" + java + "_HOME")).map(Path::of), beside)
                    .filter(home -> Files.exists(home.resolve("release")))
                    .filter(home -> contentOf(home.resolve("release").toFile()).contains("JAVA_VERSION=\"" + java))
                    .findFirst();
        }
    }

    public String output() {
        return contentOf(log.toFile());
    }

    public int awaitExit() throws InterruptedException {
        assertThat(process.waitFor(PATIENCE)).as(this::output).isTrue();
        return process.exitValue();
    }

    @Override
    public void close() {
        Processes.kill(process);
    }
}
