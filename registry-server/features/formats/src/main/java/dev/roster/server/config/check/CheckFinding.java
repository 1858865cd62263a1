package dev.roster.server.config.check;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A validation finding about one property of a document.
 *
 * @param kind the kind of finding
 * @param line line of the property, from 1
 * @param column column of the property, from 1
 * @param path name of the property as it is written
 * @param problem what is wrong
 * @param expected what would be right
 * @param replacement the name to write instead of a misspelt or deprecated one, null if none is known
 * @param rejects whether it prevents publishing
 * @param applications those that it is about; empty if that is the item's own application, and this is no leftover
 * @param formerClient the product that a {@link Kind#LEFTOVER} belongs to, otherwise null
 */
public record CheckFinding(Kind kind, int line, int column, String path, String problem, String expected,
        @Nullable String replacement, boolean rejects, List<String> applications, @Nullable String formerClient) {

    public CheckFinding {
        applications = List.copyOf(applications);
    }

    CheckFinding(Kind kind, int line, int column, String path, String problem, String expected,
            @Nullable String replacement, boolean rejects) {
        this(kind, line, column, path, problem, expected, replacement, rejects, List.of(), null);
    }

    public enum Kind {
        /** The application has no such property, but others with the same first segment. */
        UNKNOWN,
        /** No reader of a shared item declares it, or any other property with the same first segment. */
        UNUSED,
        /** It belongs to a client that no reader has. */
        LEFTOVER,
        /** The value cannot be converted to the property's type. */
        WRONG_TYPE,
        /** The property should not be used any more. */
        DEPRECATED,
        /** The property is not read any more. */
        REMOVED,
        /** The schema of the item does not allow it. */
        SCHEMA
    }

    /** Creates a finding of a schema, which always rejects. */
    public static CheckFinding ofSchema(int line, int column, String path, String problem, String expected) {
        return new CheckFinding(Kind.SCHEMA, line, column, path, problem, expected, null, true);
    }
}
