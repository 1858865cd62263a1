package dev.roster.server.config.effective;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.spring.FileSearch;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The folders of a repository in which Spring Cloud Config server looks for the files of an application. */
final class SearchFolders {

    /** Maximum wildcard search paths after substitution; each is matched against every folder. */
    private static final int MAX_PATTERNS = 100;

    private SearchFolders() {}

    /**
     * Returns the distinct folders, each with a trailing slash. The root comes first, as an empty string.
     *
     * @param existing gives the paths of all files
     */
    static List<String> of(List<String> searchPaths, Supplier<List<String>> existing, EnvironmentQuery query,
            String label) {
        List<String> paths = searchPaths.stream().flatMap(path -> filled(path, query, label)).distinct().toList();
        long patterns = paths.stream().filter(SearchFolders::hasWildcard).count();
        if (patterns > MAX_PATTERNS) {
            throw new InvalidArgumentException("profile", String.join(",", query.profiles()),
                    "fewer applications and profiles: they make more than " + MAX_PATTERNS
                            + " search paths with a star");
        }
        List<String> all = patterns == 0
                ? List.of()
                : existing.get().stream().map(path -> path.substring(0, Math.max(0, path.lastIndexOf('/')))).distinct()
                        .sorted().toList();
        Stream<String> below = paths.stream()
                .flatMap(path -> hasWildcard(path) ? all.stream().filter(FileSearch.matcher(path)) : Stream.of(path))
                .filter(folder -> !folder.isEmpty()).map(folder -> folder + "/");
        return Stream.concat(Stream.of(""), below).distinct().toList();
    }

    /** Config server takes no question mark as a wildcard. */
    private static boolean hasWildcard(String path) {
        return path.contains("*") && !path.contains("?");
    }

    private static Stream<String> filled(String searchPath, EnvironmentQuery query, String label) {
        String path = FileSearch.searchPath(searchPath);
        return query.profiles().stream().flatMap(profile -> query.applications().stream()
                .map(application -> path.replace("{application}", application).replace("{profile}", profile)
                        .replace("{label}", label)));
    }
}
