package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A problem with a property, according to its application or the item's schema.
 *
 * @param kind what it is
 * @param line line of the property, from 1
 * @param column column of the property, from 1
 * @param path name of the property as it is written; empty for the document as a whole
 * @param problem what is wrong
 * @param expected what would be right
 * @param replacement the name to write instead of a misspelt or deprecated one, null if none is known
 * @param rejects whether it prevents publishing
 * @param applications the applications that it is about, if the item is shared or this is a leftover; otherwise null.
 *     None of them uses a property of the kind {@link Kind#UNKNOWN}
 * @param formerClient the product, such as {@code Eureka}, whose client the applications no longer have; null unless
 *     the property is a leftover of it. {@code expected} then names the replacement
 */
public record ConfigFinding(Kind kind, int line, int column, String path, String problem, String expected,
        @Nullable String replacement, @Nullable Boolean rejects, @Nullable List<String> applications,
        @Nullable String formerClient) {

    public ConfigFinding {
        applications = applications == null ? null : List.copyOf(applications);
    }

    /** The kind of finding; on the wire in lower case. */
    public enum Kind {
        UNKNOWN, WRONG_TYPE, DEPRECATED, REMOVED, SCHEMA
    }
}
