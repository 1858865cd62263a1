package dev.roster.server.config.git;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.spring.FileSearch;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Selects the files of a repository. A pattern without a slash matches a name at any depth, and one that matches a
 * folder matches everything in it.
 *
 * @param include empty for all files
 * @param exclude wins over {@code include}
 */
public record FileFilter(List<String> include, List<String> exclude) {
    static final FileFilter ALL = new FileFilter(List.of(), List.of());

    /** Limit (Git): Patterns in {@code include} or {@code exclude}. */
    private static final int MAX_PATTERNS = 50;
    private static final Pattern FORM = Pattern.compile("(?!!)[^{},\\\\\\p{Cntrl}]{1,200}");
    /** Each star in a name multiplies the cost of a match. */
    private static final Pattern FOUR_STARS = Pattern.compile("(?:\\*[^/*]*){4}");

    /** Rejects invalid patterns with {@link InvalidArgumentException}. */
    public FileFilter {
        include = checked("include", include);
        exclude = checked("exclude", exclude);
    }

    private static List<String> checked(String field, List<String> patterns) {
        InvalidArgumentException.checkRange(field, patterns.size(), 0, MAX_PATTERNS);
        for (String pattern : patterns) {
            if (!FORM.matcher(pattern).matches() || FOUR_STARS.matcher(pattern).find() || pattern.contains("..")
                    || FileSearch.folder(pattern).isEmpty()) {
                throw new InvalidArgumentException(field, pattern,
                        "a path of up to 200 characters with ?, ** and up to three * in a name, such as docs/** or *.md");
            }
        }
        return List.copyOf(patterns);
    }

    /** Returns the test of a path below the source's folder. */
    public Predicate<String> matcher() {
        Predicate<String> kept = any(exclude).negate();
        return include.isEmpty() ? kept : any(include).and(kept);
    }

    private static Predicate<String> any(List<String> patterns) {
        return patterns.stream()
                .map(pattern -> (pattern.matches("[^/]*/?") ? "**/" : "") + FileSearch.folder(pattern) + "/**")
                .map(FileSearch::matcher).reduce(_ -> false, Predicate::or);
    }
}
