package dev.roster.system.starter;

import static org.assertj.core.util.Files.contentOf;

import java.io.File;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The oldest and the newest Spring Boot that a starter supports. */
public enum BootLine {
    BOOT_3_5("3.5"), BOOT_4_2("4.2");

    private static final Pattern ROSTER_JAR = Pattern.compile("(registry-[\\w-]+)-\\d[\\d.]*(-SNAPSHOT)?\\.jar");

    private final String version;

    BootLine(String version) {
        this.version = version;
    }

    String version() {
        return version;
    }

    /** Returns the jars of an application with a web server, JDBC and Actuator. */
    public List<Path> jars() {
        return jars("boot");
    }

    /**
     * Returns the jars that Maven has resolved for a module of this line in {@code applications}. To test another build
     * of the starter, name a folder with its jars, at any depth, in {@code -Droster.starter.jars}.
     *
     * @param module its folder without the version, such as {@code cloud}
     */
    List<Path> jars(String module) {
        return jarsOf(module + "-" + version);
    }

    /** As {@link #jars(String)}, for any folder of {@code applications}. */
    static List<Path> jarsOf(String folder) {
        File list = new File("applications/" + folder + "/target/class-path");
        List<Path> jars = Stream.of(contentOf(list, StandardCharsets.UTF_8).split(File.pathSeparator)).map(Path::of)
                .toList();
        String other = System.getProperty("roster.starter.jars");
        return other == null ? jars : withStarterFrom(Path.of(other), jars);
    }

    /** Replaces the starter, the client and the API by their jars under a folder. */
    static List<Path> withStarterFrom(Path folder, List<Path> jars) {
        return jars.stream().map(jar -> artifactOfRoster(jar).map(name -> find(name, folder)).orElse(jar)).toList();
    }

    private static Optional<String> artifactOfRoster(Path jar) {
        Matcher name = ROSTER_JAR.matcher(jar.getFileName().toString());
        return name.matches() ? Optional.of(name.group(1)) : Optional.empty();
    }

    private static Path find(String artifact, Path folder) {
        try (Stream<Path> files = Files.walk(folder.toAbsolutePath())) {
            return files.filter(file -> artifactOfRoster(file).equals(Optional.of(artifact))).findFirst()
                    .orElseThrow(() -> new IllegalArgumentException(folder + " has no jar of " + artifact));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns a source that is written for Boot 4 with the package names of this line. */
    String adapt(String source) {
        return this == BOOT_4_2
                ? source
                : source.replace("boot.health.contributor.", "boot.actuate.health.")
                        .replace("batch.core.job.Job;", "batch.core.Job;").replace("batch.infrastructure.", "batch.");
    }
}
