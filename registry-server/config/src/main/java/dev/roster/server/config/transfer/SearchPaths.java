package dev.roster.server.config.transfer;

import dev.roster.server.argument.InvalidArgumentException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import org.jspecify.annotations.Nullable;

/**
 * The search paths of a Spring Cloud Config server, as in its property {@code search-paths} (Git) or
 * {@code search-locations} (native): comma-separated folders with the placeholders {@code {application}}, {@code
 * {profile}} and {@code {label}}. See {@code NativeEnvironmentRepository.getLocations} of
 * spring-cloud/spring-cloud-config.
 */
public final class SearchPaths {
    private static final int MAX_CHARACTERS = 512;

    /** At most one placeholder or wildcard per segment, to avoid excessive backtracking. */
    private static final Pattern NAME = Pattern
            .compile("([A-Za-z0-9._-]*)(\\{application}|\\{profile}|\\{label}|\\*)?([A-Za-z0-9._-]*)");

    private final List<Pattern> paths;
    private final boolean needLabel;

    private SearchPaths(List<Pattern> paths, boolean needLabel) {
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
        List<Pattern> paths = new ArrayList<>();
        for (String path : text.split(",", -1)) {
            String trimmed = path.strip();
            String folders = trimmed.endsWith("/") ? trimmed.substring(0, trimmed.length() - 1) : trimmed;
            try {
                paths.add(Pattern.compile(String.join("/",
                        Arrays.stream(folders.split("/", -1)).map(name -> pattern(name, text)).toList())));
            } catch (PatternSyntaxException e) {
                // A placeholder is there twice.
                throw refused(text);
            }
        }
        return new SearchPaths(paths, text.contains("{label}"));
    }

    private static String pattern(String name, String text) {
        Matcher matcher = NAME.matcher(name);
        if (name.isEmpty() || name.equals(".") || name.equals("..") || !matcher.matches()) {
            throw refused(text);
        }
        String open = matcher.group(2);
        String inside = open == null
                ? ""
                : open.equals("*") ? "[^/]*" : "(?<" + open.substring(1, open.length() - 1) + ">[^/]+)";
        return Pattern.quote(matcher.group(1)) + inside + Pattern.quote(matcher.group(3));
    }

    private static InvalidArgumentException refused(String text) {
        return new InvalidArgumentException("searchPaths", text, "folders parted by commas, with one of {application},"
                + " {profile}, {label} and * in a name at most, such as {application}/{profile}");
    }

    /** Returns the item name for a file stem in a folder, as in an import; empty if no application reads it. */
    public Optional<String> itemName(String folder, String stem, String label) {
        return FilesReader.nameOnSearchPath(folder, stem, this, label);
    }

    /** Returns whether a path has folders for labels. */
    boolean needLabel() {
        return needLabel;
    }

    /** Matches a folder against the search paths; empty if none matches. */
    Optional<Place> find(String folder) {
        return paths.stream().map(path -> path.matcher(folder)).filter(Matcher::matches).findFirst()
                .map(found -> new Place(group(found, "application"), group(found, "profile"), group(found, "label")));
    }

    private static @Nullable String group(Matcher found, String name) {
        return found.namedGroups().containsKey(name) ? found.group(name) : null;
    }
}
