package dev.roster.test;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Builds a {@link RosterProcess}. Not thread-safe. */
public final class RosterProcessBuilder {
    /** A quick start matters more to tests than speed later on; options that are given come after these. */
    private static final List<String> QUICK_START_OPTIONS = quickStartOptions();

    final Map<String, String> environment = new LinkedHashMap<>();
    private final Map<String, String> properties = new LinkedHashMap<>();
    private final List<String> jvmOptions = new ArrayList<>(QUICK_START_OPTIONS);
    private final List<String> wrapper = new ArrayList<>();
    @Nullable
    Path dataDirectory;
    private @Nullable Path serverJar;
    Duration startTimeout = Duration.ofMinutes(2);

    RosterProcessBuilder() {}

    private static List<String> quickStartOptions() {
        List<String> options = new ArrayList<>(
                List.of("-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:MetaspaceSize=256m", "-Xmx512m"));
        if ("Linux".equals(System.getProperty("os.name"))) {
            // Other systems reject the option. If the kernel has huge pages switched off, the JVM need not warn.
            options.addAll(List.of("-XX:+UseTransparentHugePages", "-Xlog:pagesize=off"));
        }
        return List.copyOf(options);
    }

    /** Sets a property of the server, such as {@code roster.security.enabled}. */
    public RosterProcessBuilder property(String name, String value) {
        properties.put(name, value);
        return this;
    }

    /** Sets an environment variable of the server. */
    public RosterProcessBuilder environment(String name, String value) {
        environment.put(name, value);
        return this;
    }

    /** Adds JVM options for the server; they override the options for fast startup. */
    public RosterProcessBuilder jvmOptions(String... options) {
        jvmOptions.addAll(List.of(options));
        return this;
    }

    /** Runs the server with its normal JVM options, not tuned for fast startup: for tests that measure performance. */
    public RosterProcessBuilder untunedJvm() {
        jvmOptions.removeAll(QUICK_START_OPTIONS);
        return this;
    }

    /** Starts the server through a wrapper command, such as {@code strace -f -o trace.txt}. */
    public RosterProcessBuilder wrappedBy(String... command) {
        wrapper.addAll(List.of(command));
        return this;
    }

    /**
     * Sets which server to run: its executable jar, such as one of another version. It applies from the next start, so
     * that a process can be stopped and restarted with another server. Defaults to the server on the class path.
     */
    public RosterProcessBuilder serverJar(Path value) {
        serverJar = value;
        return this;
    }

    /** Runs the server on the class path from the next start on. */
    public RosterProcessBuilder ownServerJar() {
        serverJar = null;
        return this;
    }

    /** Sets where the server keeps its data; it is not deleted then. Defaults to a temporary directory. */
    public RosterProcessBuilder dataDirectory(Path value) {
        dataDirectory = value;
        return this;
    }

    /** Sets how long a start may take; default 2 min. */
    public RosterProcessBuilder startTimeout(Duration value) {
        startTimeout = value;
        return this;
    }

    /** Creates the process, with its own ports, without starting it. */
    public RosterProcess build() {
        try {
            return new RosterProcess(this);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot create a temporary directory", e);
        }
    }

    List<String> command(int port, int clusterPort, Path data, List<String> further) {
        List<String> command = new ArrayList<>(wrapper);
        Path java = JavaFinder.ofThisMachine().find();
        ServerProgram running = ServerProgram.find(serverJar == null ? ServerJar.find() : serverJar, java);
        command.add(java.toString());
        command.addAll(running.jvmOptions());
        command.addAll(jvmOptions);
        // Or the server would take this library for an extension, and start without Spring AOT.
        command.add("-Droster.test-kit=" + ownLocation());
        command.add("-cp");
        command.add(running.jar() + System.getProperty("path.separator") + ownLocation());
        command.add(Supervised.class.getName());
        command.add(running.mainClass());
        command.add("--server.port=" + port);
        command.add("--roster.cluster.port=" + clusterPort);
        command.add("--roster.data-dir=" + data);
        properties.forEach((name, value) -> command.add("--" + name + "=" + value));
        further.forEach(property -> command.add("--" + property));
        return command;
    }

    private static Path ownLocation() {
        try {
            return Path.of(Supervised.class.getProtectionDomain().getCodeSource().getLocation().toURI());
        } catch (URISyntaxException e) {
            throw new IllegalStateException(e);
        }
    }
}
