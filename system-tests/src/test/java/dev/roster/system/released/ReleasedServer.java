package dev.roster.system.released;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;

/**
 * The releases. Tests open the data of each, and run the server of {@linkplain #last() the last} only. A server is built once
 * from the history of this repository and kept by its commit in {@code .roster/released}, which {@code mvn clean} leaves alone.
 *
 * <p>{@code -Droster.released.commit} selects one release for the tests that otherwise run with each. {@code
 * -Droster.released.jar} names a ready jar of that release, or of the last if none is selected.
 */
public enum ReleasedServer {

    /** The first release that reports 0.1.0. */
    D517DB3,
    /** The second release that reports 0.1.0. */
    AD65D1C,
    /** 0.2.0. */
    C92B3094,
    /** 0.3.0. */
    B13DCCE4E;

    private static final long LIMIT_MINUTES = 15;

    /** Returns the release that {@code -Droster.released.commit} names, else all of them, the oldest first. */
    public static List<ReleasedServer> selected() {
        String commit = System.getProperty("roster.released.commit");
        List<ReleasedServer> selected = Stream.of(values())
                .filter(release -> commit == null || release.toString().equals(commit)).toList();
        if (selected.isEmpty()) {
            throw new IllegalArgumentException("roster.released.commit=" + commit + " is none of " + List.of(values()));
        }
        return selected;
    }

    /** Returns the newest release. */
    public static ReleasedServer last() {
        return values()[values().length - 1];
    }

    /** Returns the abbreviated commit, as Git and the names of the samples have it. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }

    /**
     * Goes on only where the server can be had: a shallow clone has no history to build it from, and the test is skipped there and
     * says so.
     *
     * @return its executable jar
     */
    public Path jar() {
        String given = System.getProperty("roster.released.jar");
        if (given != null && this == selected().getLast()) {
            return Path.of(given);
        }
        return executable("registry-server", "registry-server");
    }

    /** Returns the executable jar of {@code orders} or {@code inventory}, which has the starter of this release. */
    public Path sample(String name) {
        return executable(name, "config-samples/orders", "config-samples/inventory");
    }

    /** Returns the jar of the module in the folder {@code name}, after building {@code modules} if it is not there. */
    private synchronized Path executable(String name, String... modules) {
        Path jar = home().resolve(name + ".jar");
        try {
            if (!Files.exists(jar)) {
                if (run(Path.of("."), List.of("git", "cat-file", "-e", this + "^{commit}")) != 0) {
                    System.out.printf("%n*** %s is not in this clone's history: MEMBERS OF TWO VERSIONS ARE NOT TESTED."
                            + " 'git fetch --unshallow' brings it. ***%n%n", this);
                    Assumptions.abort("SKIPPED: no commit " + this + " in this clone (docs/operating/tools.md)");
                }
                build(modules);
            }
            return jar;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(e);
        }
    }

    private void build(String... modules) throws IOException, InterruptedException {
        Path source = home().resolve("source");
        delete(source);
        Files.createDirectories(source);
        Path archive = home().resolve("source.zip");
        check(Path.of(".."), List.of("git", "archive", "--format=zip", "--output=" + archive, toString()));
        check(source, List.of("jar", "--extract", "--file", archive.toString()));
        List<String> build = new ArrayList<>(
                List.of("sh", "./mvnw", "-B", "-q", "-ntp", "-Dquick", "-pl", String.join(",", modules), "-am",
                        "package"));
        // As Surefire and Failsafe tell it: the build that runs this test may keep its artifacts elsewhere.
        String repository = System.getProperty("localRepository");
        if (repository != null) {
            build.add("-Dmaven.repo.local=" + repository);
        }
        long began = System.nanoTime();
        check(source, build);
        System.out.printf("%s of %s: built in %d s%n", List.of(modules), this,
                Duration.ofNanos(System.nanoTime() - began).toSeconds());
        for (String module : modules) {
            try (Stream<Path> built = Files.list(source.resolve(module).resolve("target"))) {
                Path made = built.filter(file -> file.toString().endsWith("-exec.jar")).findFirst().orElseThrow();
                Files.move(made, home().resolve(Path.of(module).getFileName() + ".jar"),
                        StandardCopyOption.ATOMIC_MOVE);
            }
        }
        delete(source);
        Files.delete(archive);
    }

    private void check(Path directory, List<String> command) throws IOException, InterruptedException {
        int code = run(directory, command);
        if (code != 0) {
            throw new IOException(command + " ended with code " + code + ": " + Files.readString(log()));
        }
    }

    private int run(Path directory, List<String> command) throws IOException, InterruptedException {
        Files.createDirectories(home());
        ProcessBuilder builder = new ProcessBuilder(command).directory(directory.toFile()).redirectErrorStream(true)
                .redirectOutput(log().toFile());
        // The build that runs this test has told its own what it is.
        builder.environment().keySet()
                .removeAll(List.of("MAVEN_PROJECTBASEDIR", "MAVEN_BASEDIR", "MAVEN_CMD_LINE_ARGS"));
        // Maven and its compilers end before their own code is worth optimizing: that halves the work.
        builder.environment().put("JAVA_TOOL_OPTIONS", "-XX:TieredStopAtLevel=1 -XX:+UseSerialGC");
        builder.environment().merge("PATH", Path.of(System.getProperty("java.home"), "bin").toString(),
                (path, own) -> path + System.getProperty("path.separator") + own);
        Process process = builder.start();
        if (!process.waitFor(LIMIT_MINUTES, TimeUnit.MINUTES)) {
            process.destroyForcibly();
            throw new IOException(command + " does not end");
        }
        return process.exitValue();
    }

    private Path home() {
        return Path.of("..", ".roster", "released", toString()).toAbsolutePath().normalize();
    }

    private Path log() {
        return home().resolve("log");
    }

    private static void delete(Path tree) throws IOException {
        if (Files.exists(tree)) {
            try (Stream<Path> files = Files.walk(tree)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
