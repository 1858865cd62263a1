package dev.roster.server.distribution;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The files of a distribution.
 *
 * @param jar the unpacked jar; the other files are beside it
 */
record Distribution(Path jar) {
    private static final String FLAG = "-XX:";

    /** Returns the distribution of the first jar on this JVM's class path. */
    static Distribution running() {
        return new Distribution(
                Path.of(System.getProperty("java.class.path").split(File.pathSeparator, 2)[0]).toAbsolutePath());
    }

    static Path java() {
        return Path.of(System.getProperty("java.home"), "bin", "java");
    }

    Path home() {
        return Objects.requireNonNull(jar.getParent());
    }

    boolean isAssembled() {
        return Files.exists(flags());
    }

    AotCache cache() {
        return new AotCache(jar);
    }

    /** Returns the options with which every launcher starts it. */
    List<String> jvmOptions() {
        return List.of("@" + options(), "-XX:Flags=" + flags());
    }

    /**
     * Writes the project's {@code jvm.options} as two files. Its {@code -XX} options go into a flags file, because the
     * JVM lets every other source override that, also {@code JDK_JAVA_OPTIONS} and {@code JAVA_TOOL_OPTIONS}.
     */
    void writeOptions() throws IOException {
        List<String> all;
        try (InputStream in = Objects.requireNonNull(Distribution.class.getResourceAsStream("jvm.options"))) {
            all = new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().filter(line -> line.startsWith("-"))
                    .toList();
        }
        Files.write(options(), all.stream().filter(option -> !option.startsWith(FLAG)).toList());

        List<String> flags = new ArrayList<>(List.of("+UseCompactObjectHeaders", "+ExitOnOutOfMemoryError"));
        all.stream().filter(option -> option.startsWith(FLAG))
                .forEach(option -> flags.add(option.substring(FLAG.length())));
        Files.write(flags(), flags);
        // A container's memory is the server's alone. The JVM reads only one flags file.
        flags.add("MaxRAMPercentage=60");
        Files.write(home().resolve("container.flags"), flags);
    }

    private Path options() {
        return home().resolve("jvm.options");
    }

    private Path flags() {
        return home().resolve("jvm.flags");
    }
}
