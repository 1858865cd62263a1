package dev.roster.system.packaging;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.springframework.util.FileSystemUtils;

/** What {@code bin/roster package} makes, once for all tests of a JVM: Spring AOT and training the cache take minutes. */
final class Packages {
    private static final Path FOLDER = Path.of("target", "packages").toAbsolutePath();
    private static final Duration PATIENCE = Duration.ofMinutes(15);
    private static boolean made;

    private Packages() {}

    static Path archive() throws IOException, InterruptedException {
        return find(".tar.gz");
    }

    static Path deb() throws IOException, InterruptedException {
        return find(".deb");
    }

    private static synchronized Path find(String ending) throws IOException, InterruptedException {
        if (!made) {
            make();
            made = true;
        }
        try (Stream<Path> files = Files.list(FOLDER)) {
            return files.filter(file -> file.toString().endsWith(ending)).findFirst().orElseThrow();
        }
    }

    private static void make() throws IOException, InterruptedException {
        FileSystemUtils.deleteRecursively(FOLDER);
        List<Object> command = new ArrayList<>(List.of(Program.PROJECT.resolve("packaging/make-packages"), Program.JDK,
                Program.SERVER_JAR, FOLDER, "archive"));
        if (Files.isExecutable(Path.of("/usr/bin/dpkg-deb"))) {
            command.add("deb");
        }
        try (Program program = Program.start(Files.createDirectories(FOLDER), Map.of(), command.toArray())) {
            assertThat(program.process().waitFor(PATIENCE)).as(program.output()).isTrue();
            System.out.print(program.end(0));
        }
    }
}
