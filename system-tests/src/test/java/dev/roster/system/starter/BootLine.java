package dev.roster.system.starter;

import static org.assertj.core.util.Files.contentOf;

import java.io.File;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** The oldest and the newest Spring Boot that a starter supports. */
enum BootLine {
    BOOT_3_5("3.5"), BOOT_4_2("4.2");

    private final String version;

    BootLine(String version) {
        this.version = version;
    }

    String version() {
        return version;
    }

    /** Returns the jars that Maven has resolved for the module of this line in {@code applications}. */
    List<Path> jars() {
        File list = new File("applications/boot-" + version + "/target/class-path");
        return Stream.of(contentOf(list, StandardCharsets.UTF_8).split(File.pathSeparator)).map(Path::of).toList();
    }

    /** Returns a source that is written for Boot 4 with the package names of this line. */
    String adapt(String source) {
        return this == BOOT_4_2 ? source : source.replace("boot.health.contributor.", "boot.actuate.health.");
    }
}
