package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.contentOf;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Processes;
import dev.roster.system.chart.PodNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A network namespace with its own address, name and loopback, in which programs can use their default ports. */
final class TestHost implements AutoCloseable {
    static final Duration PATIENCE = Duration.ofMinutes(5);

    /** The whole environment of its programs, so that no proxy or endpoint of this machine applies. */
    final Map<String, String> environment = new HashMap<>(Map.of("PATH", System.getenv("PATH")));

    private final PodNetwork.Sandbox sandbox;
    private final Path directory;
    private final List<Program> programs = new CopyOnWriteArrayList<>();

    /** A program on the host; the log has both of its outputs. */
    record Program(Process process, Path log) {

        String output() {
            return contentOf(log.toFile());
        }

        Program awaitOutput(String text) {
            await().atMost(PATIENCE).until(() -> output().contains(text) || !process.isAlive());
            assertThat(output()).contains(text);
            return this;
        }

        void kill() {
            Processes.kill(process);
        }
    }

    TestHost(PodNetwork network, String name, Path parent) throws IOException {
        this.sandbox = network.attach(name);
        this.directory = Files.createDirectories(parent.resolve(name));
    }

    String name() {
        return sandbox.pod();
    }

    String address() {
        return sandbox.address();
    }

    Path directory() {
        return directory;
    }

    Program start(List<String> command) {
        Path log = directory.resolve("output-" + programs.size());
        ProcessBuilder builder = new ProcessBuilder(sandbox.enter(directory, command)).redirectErrorStream(true)
                .redirectOutput(log.toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        try {
            Program program = new Program(builder.start(), log);
            programs.add(program);
            return program;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    Program startJava(String... arguments) {
        List<String> command = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"), "bin/java").toString(),
                "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m", "-XX:-UsePerfData"));
        command.addAll(List.of(arguments));
        return start(command);
    }

    /** Runs a command, asserts that it succeeds, and returns its output. */
    String run(List<String> command) {
        Program program = start(command);
        int exit = program.process().onExit().orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS).join().exitValue();
        assertThat(exit).as(() -> "on " + name() + ": " + program.output()).isZero();
        return program.output().strip();
    }

    String curl(String... arguments) {
        return run(Stream.concat(Stream.of("curl", "--silent", "--show-error", "--fail-with-body", "--max-time", "60"),
                Stream.of(arguments)).toList());
    }

    /** Ends it as a power failure would: no packet tells the others. */
    void powerOff() {
        sandbox.dropAllPackets();
        close();
    }

    @Override
    public void close() {
        programs.forEach(Program::kill);
    }
}
