package dev.roster.client.flags;

import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * The flags of one configuration item. An invalid flag fails by itself, so a kill switch still works in a client that
 * is too old for another flag of the set.
 *
 * @param flags by key, in the order of the document
 * @param problems why the document may not be published
 * @param readable false if the document is no flag set at all
 */
public record FlagSet(Map<String, Flag> flags, List<FlagProblem> problems, boolean readable) {

    /** A set's item has this name, followed by the name of the set. */
    public static final String ITEM_PREFIX = "roster.flags.";

    /** The set that all applications of a namespace read by default. */
    public static final String SHARED = "application";

    /** Limit (Feature flags): Flags in one set. */
    public static final int MAX_FLAGS = 1000;

    /** A set whose item does not exist. */
    public static final FlagSet EMPTY = new FlagSet(Map.of(), List.of(), true);

    /** Describes what {@link #isName} accepts. */
    public static final String NAME_FORM = "1 to 115 letters, digits, dots, hyphens and underscores, beginning and "
            + "ending with a letter or a digit";

    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9]([\\w.-]{0,113}[A-Za-z0-9])?");
    private static final Pattern DOT_SEGMENT = Pattern.compile("/\\.{0,2}/");

    /** Reads JSON or YAML; what is wrong with it is in {@link #problems}. */
    public static FlagSet parse(String text) {
        return FlagSetReader.read(text);
    }

    /** Returns whether a set may have this name. OFREP providers put it into URLs without encoding. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }

    /** Returns whether a flag may have this key: names joined by slashes or colons, which a URL keeps as they are. */
    public static boolean isKey(String key) {
        return isName(key.replace('/', '-').replace(':', '-')) && !DOT_SEGMENT.matcher(key).find();
    }

    /** Returns the key in a path segment, where {@code ~} stands for a slash. The server rejects {@code %2F}. */
    public static String fromSegment(String segment) {
        return segment.replace('~', '/');
    }
}
