package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.config.spring.FileSearch;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search paths of a Spring Cloud Config server, as in its property {@code search-paths} (Git) or
 * {@code search-locations} (native): comma-separated folders with the placeholders {@code {application}}, {@code
 * {profile}} and {@code {label}}. See {@code NativeEnvironmentRepository.getLocations} of
 * spring-cloud/spring-cloud-config.
 */
public final class SearchPaths {
    public static final int MAX_CHARACTERS = 512;

    /** Bounds the backtracking of one match. Real folders take a few hundred steps. */
    private static final int MAX_STEPS = 100_000;
    private static final Pattern TOKEN = Pattern
            .compile("\\{(application|profile|label)}|\\*+|[^{}*:\\\\\\p{Cntrl}]+");

    private final List<Folders> paths;
    private final boolean needLabel;

    /**
     * One search path. Both patterns match a folder with a trailing slash, a file's stem and a label, one per line.
     *
     * @param exact matches only if the placeholders fit the stem and the label
     * @param any matches by the folder alone
     */
    private record Folders(Pattern exact, Pattern any) {}

    private SearchPaths(List<Folders> paths, boolean needLabel) {
        this.paths = paths;
        this.needLabel = needLabel;
    }

    /**
     * The placeholder values that a folder matched.
     *
     * @param application the application, null if the folder is for all
     * @param profile for which profile it is, null if it is for all
     * @param label for which label it is, null if it is for all
     */
    record Place(@Nullable String application, @Nullable String profile, @Nullable String label) {}

    /** Parses the property value; rejects an invalid one with {@link InvalidArgumentException}. */
    public static SearchPaths of(String text) {
        if (text.length() > MAX_CHARACTERS) {
            throw refused(text);
        }
        return new SearchPaths(Stream.of(text.split(",", -1)).map(SearchPaths::compile).toList(),
                text.contains("{label}"));
    }

    private static Folders compile(String written) {
        String path = FileSearch.searchPath(written);
        if (written.isBlank() || (path + "/").startsWith("../")) {
            throw refused(written);
        }
        Set<String> groups = new HashSet<>();
        StringBuilder folder = new StringBuilder();
        for (String name : path.split("/", -1)) {
            folder.append(name.equals("**") ? "(?:.*/)?" : pattern(name, groups, written) + "/");
        }
        String stem = groups.contains("application") ? "(?:application|\\k<application>)(?:-.*)?" : ".*";
        String label = groups.contains("label") ? "\\k<label>" : ".*";
        // The label that is asked for may have slashes.
        return new Folders(
                Pattern.compile(folder.toString().replace("(?<label>[^/]", "(?<label>.") + "\n" + stem + "\n" + label),
                Pattern.compile(folder + "\n.*\n.*"));
    }

    private static String pattern(String name, Set<String> groups, String written) {
        StringBuilder pattern = new StringBuilder();
        Matcher token = TOKEN.matcher(name);
        for (int at = 0; at < name.length(); at = token.end()) {
            if (!token.region(at, name.length()).lookingAt()) {
                throw refused(written);
            }
            String group = token.group(1);
            pattern.append(switch (name.charAt(at)) {
                case '{' -> groups.add(group) ? "(?<" + group + ">[^/]+)" : "\\k<" + group + ">";
                case '*' -> "[^/]*?";
                default -> Pattern.quote(token.group());
            });
        }
        return pattern.toString();
    }

    private static InvalidArgumentException refused(String text) {
        return new InvalidArgumentException("searchPaths", text,
                "comma-separated folders inside the repository, with {application}, {profile}, {label}, * and **,"
                        + " of at most " + MAX_CHARACTERS + " characters");
    }

    /** Returns the application whose folder a file is in, if any. */
    public Optional<String> application(String folder, String stem, String label) {
        return find(folder, stem, label).map(Place::application);
    }

    /** Returns the item name for a file stem in a folder, as in an import; empty if no application reads it. */
    public Optional<String> itemName(String folder, String stem, String label) {
        return FileNames.nameOnSearchPath(folder, stem, this, label);
    }

    /** Returns whether a path has folders for labels. */
    boolean needLabel() {
        return needLabel;
    }

    /** Matches a folder against the search paths. Of several readings, prefers one that fits stem and label. */
    Optional<Place> find(String folder, String stem, @Nullable String label) {
        String subject = folder + "/\n" + stem + "\n" + Objects.requireNonNullElse(label, "");
        return Stream.concat(paths.stream().map(Folders::exact), paths.stream().map(Folders::any))
                .map(path -> path.matcher(new BoundedText(subject))).filter(SearchPaths::matches).findFirst()
                .map(found -> new Place(group(found, "application"), group(found, "profile"), group(found, "label")));
    }

    private static @Nullable String group(Matcher found, String name) {
        return found.namedGroups().containsKey(name) ? found.group(name) : null;
    }

    private static boolean matches(Matcher matcher) {
        try {
            return matcher.matches();
        } catch (CancellationException e) {
            return false;
        }
    }

    /** Cancels a match after {@link #MAX_STEPS}. */
    private static final class BoundedText implements CharSequence {
        private final String text;
        private int steps;

        BoundedText(String text) {
            this.text = text;
        }

        @Override
        public char charAt(int index) {
            if (++steps > MAX_STEPS) {
                throw new CancellationException();
            }
            return text.charAt(index);
        }

        @Override
        public int length() {
            return text.length();
        }

        @Override
        public CharSequence subSequence(int start, int end) {
            return text.substring(start, end);
        }

        @Override
        public String toString() {
            return text;
        }
    }
}
