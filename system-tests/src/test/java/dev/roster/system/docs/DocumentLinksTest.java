package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links between documents, and to other files of the project; and classes that documents name. */
class DocumentLinksTest {

    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern DEFINED = Pattern.compile("(?m)^\\[[^]]+]: (\\S+)$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+(?:[A-Z][a-z]*)+)\\b");
    private static final Pattern WORD = Pattern.compile("\\b[A-Z]\\w+");

    @Test
    void everyLinkLeadsToAFileAndAHeading() throws IOException {
        var broken = new ArrayList<String>();
        for (var document : documents()) {
            var text = Files.readString(document);
            var links = Stream.concat(LINK.matcher(text).results(), DEFINED.matcher(text).results())
                    .map(link -> link.group(1)).toList();
            for (var link : links) {
                if (!link.contains("://") && !leadsSomewhere(document, link)) {
                    broken.add(PROJECT.relativize(document) + " -> " + link);
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyDocumentIsReachedFromTheIndex() throws IOException {
        var index = Files.readString(PROJECT.resolve("docs/README.md"));
        var architecture = Files.readString(PROJECT.resolve("docs/internals/architecture.md"));

        assertThat(documents()).map(document -> PROJECT.resolve("docs").relativize(document).toString())
                .filteredOn(path -> !path.startsWith("..") && !path.equals("README.md"))
                .allSatisfy(path -> assertThat(index + architecture).contains("(" + path.replace("internals/decisions",
                        "decisions") + ")"));
    }

    @Test
    void everyClassThatInternalsNameIsInTheSources() throws IOException {
        Set<String> known = files(path -> path.endsWith(".java")).stream().flatMap(DocumentLinksTest::words)
                .collect(Collectors.toSet());

        Set<String> unknown = new TreeSet<>();
        for (Path document : documents()) {
            if (document.startsWith(PROJECT.resolve("docs/internals"))) {
                CLASS.matcher(Files.readString(document)).results().map(name -> name.group(1))
                        .filter(name -> !known.contains(name))
                        .forEach(name -> unknown.add(PROJECT.relativize(document) + ": " + name));
            }
        }

        assertThat(unknown).isEmpty();
    }

    private static Stream<String> words(Path source) {
        try {
            return WORD.matcher(Files.readString(source)).results().map(MatchResult::group);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static boolean leadsSomewhere(Path document, String link) throws IOException {
        String[] parts = link.split("#", 2);
        Path target = parts[0].isEmpty() ? document : document.resolveSibling(parts[0]).normalize();
        if (Files.notExists(target)) {
            return false;
        }
        return parts.length == 1 || !target.toString().endsWith(".md") || headings(target).contains(parts[1]);
    }

    /** Returns the names by which GitHub and others make headings reachable. */
    private static List<String> headings(Path document) throws IOException {
        return HEADING.matcher(CODE.matcher(Files.readString(document)).replaceAll("")).results()
                .map(heading -> LINK.matcher(heading.group(1)).replaceAll("").toLowerCase(Locale.ROOT)
                        .replaceAll("[^\\w\\- ]", "").replace(' ', '-'))
                .toList();
    }

    private static List<Path> documents() throws IOException {
        return files(path -> path.endsWith(".md"));
    }

    private static List<Path> files(Predicate<String> chosen) throws IOException {
        List<Path> found = new ArrayList<>();
        collect(PROJECT, found);
        return found.stream().filter(file -> chosen.test(PROJECT.relativize(file).toString())).sorted().toList();
    }

    /** Stays out of what is built, where files of other tests come and go. */
    private static void collect(Path directory, List<Path> found) throws IOException {
        try (Stream<Path> entries = Files.list(directory)) {
            for (Path entry : entries.toList()) {
                if (PROJECT.relativize(entry).toString().startsWith(".") || entry.endsWith("target")
                        || entry.endsWith("node_modules")) {
                    continue;
                }
                found.add(entry);
                if (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)) {
                    collect(entry, found);
                }
            }
        }
    }
}
