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

    /** Reads any text; what is wrong with it is in {@link #problems}. */
    public static FlagSet parse(String json) {
        return FlagSetReader.read(json);
    }

    /** Returns whether a set or a flag may have this name. OFREP providers put both into URLs without encoding. */
    public static boolean isName(String name) {
        return NAME.matcher(name).matches();
    }
}
