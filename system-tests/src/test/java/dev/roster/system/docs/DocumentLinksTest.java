package dev.roster.system.docs;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Links between documents, and to other files of the project; and classes that documents name. */
class DocumentLinksTest {

    private static final Path PROJECT = ProjectFiles.ROOT;
    private static final Pattern LINK = Pattern.compile("\\]\\(([^)\\s]+)\\)");
    private static final Pattern DEFINED = Pattern.compile("(?m)^\\[[^]]+]: (\\S+)$");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");
    private static final Pattern CODE = Pattern.compile("(?s)```.*?```");
    private static final Pattern CLASS = Pattern.compile("`([A-Z][a-z]+(?:[A-Z][a-z]*)+)\\b");
    private static final Pattern PAGE = Pattern.compile("docs/(?:glossary|(?:start|guides|concepts|operating|migrating"
            + "|reference|internals)/[\\w/-]+)\\.md(?:#[\\w-]+)?");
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
    void everyPageThatCodeAlertsOrTheChartNameExists() throws IOException {
        var broken = new TreeSet<String>();
        for (Path file : ProjectFiles.matching("(bin|build|docker|helm|packaging)/[^.]*"
                + "|(?!.*/test/resources/).*\\.(java|js|html|json|options|properties|service|sh|tpl|txt|xml|ya?ml)")) {
            for (String page : PAGE.matcher(ProjectFiles.read(file)).results().map(MatchResult::group).toList()) {
                if (!leadsSomewhere(PROJECT.resolve("README.md"), page)) {
                    broken.add(ProjectFiles.name(file) + " -> " + page);
                }
            }
        }

        assertThat(broken).isEmpty();
    }

    @Test
    void everyDocumentIsReachedFromTheIndex() throws IOException {
        var index = Files.readString(PROJECT.resolve("docs/README.md"));

        assertThat(documents()).map(document -> PROJECT.resolve("docs").relativize(document).toString())
                .filteredOn(path -> !path.startsWith("..") && !path.equals("README.md"))
                .allSatisfy(path -> assertThat(index).contains("(" + path + ")"));
    }

    @Test
    void everyClassThatInternalsNameIsInTheSources() throws IOException {
        Set<String> known = ProjectFiles.matching(".*\\.java").stream().flatMap(DocumentLinksTest::words)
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
        return WORD.matcher(ProjectFiles.read(source)).results().map(MatchResult::group);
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

    private static List<Path> documents() {
        return ProjectFiles.matching(".*\\.md");
    }
}
