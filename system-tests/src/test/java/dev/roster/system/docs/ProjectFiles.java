package dev.roster.system.docs;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The project's files, without build output and hidden top-level folders. */
final class ProjectFiles {
    static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    private static final List<Path> ALL = below(ROOT);

    private ProjectFiles() {}

    /** Returns the files whose whole relative path matches, sorted. */
    static List<Path> matching(String regex) {
        Predicate<String> matches = Pattern.compile(regex).asMatchPredicate();
        return ALL.stream().filter(file -> matches.test(name(file))).toList();
    }

    static String name(Path file) {
        return ROOT.relativize(file).toString();
    }

    static String read(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(file.toString(), e);
        }
    }

    /** Never enters build output, where other tests create and delete files. */
    private static List<Path> below(Path path) {
        if (name(path).startsWith(".") || path.endsWith("target") || path.endsWith("node_modules")) {
            return List.of();
        }
        if (!Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS)) {
            return List.of(path);
        }
        try (Stream<Path> entries = Files.list(path)) {
            return entries.sorted().flatMap(entry -> below(entry).stream()).toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
