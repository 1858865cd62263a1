package dev.roster.internal;

import java.util.regex.Pattern;

/** Recognizes what looks like a reference to a secret store. Only the server decides whether it is one. */
public final class ReferenceSyntax {
    /** The name of Roster's own store. */
    public static final String OWN_STORE = "roster";

    /** The names of external stores. Their fixed beginnings keep other prefixes, such as <code>{bcrypt}</code>, ordinary text. */
    public static final String STORE_NAME = "(?:vault|aws)(?:-[a-z0-9-]{1,32})?";
    /** The name of any store. */
    public static final String ANY_STORE = "(?:" + OWN_STORE + "|" + STORE_NAME + ")";

    /** The path of a secret. */
    public static final String PATH = "[\\w/.+=@!-]{1,200}";
    /** Finds one in an unparsed document, with the end marker of XML and plain text. */
    public static final Pattern REFERENCE = Pattern.compile("(?<!\\$)\\{" + ANY_STORE + "}:?" + PATH
            + "(?:#[^\\p{Cntrl}#{}\"']{1,100})?(?:\\{/" + ANY_STORE + "})?");

    private ReferenceSyntax() {}

    /** Returns whether a value starts like a reference. */
    public static boolean isReference(String value) {
        return REFERENCE.matcher(value).lookingAt();
    }

    /** Counts the references in a document. */
    public static long count(String text) {
        return REFERENCE.matcher(text).results().count();
    }
}
