package dev.roster.server.config.table;

import dev.roster.server.config.secret.SecretText;
import dev.roster.server.config.spring.SpringDocument;
import dev.roster.server.config.spring.SpringName;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A property in a table. The constructor masks secrets.
 *
 * @param value null if it was deleted
 * @param comment null if it cannot have one
 * @param change null if it is as in the base version
 * @param previousValue its value in the base version, if that is another
 */
public record PropertyRow(int document, String name, @Nullable String value, @Nullable String comment, int line,
        @Nullable Change change, @Nullable String previousValue) {

    /** How a property differs from an earlier version. */
    public enum Change {
        ADDED, CHANGED, COMMENTED, DELETED
    }

    public PropertyRow {
        value = masked(value);
        previousValue = masked(previousValue);
    }

    static @Nullable String masked(@Nullable String value) {
        return value != null && (SecretText.hasToken(value) || value.startsWith(SecretText.MARK))
                ? SecretText.MASK
                : value;
    }

    /** Returns the activation condition, which identifies a document across versions; empty if it has none. */
    static String condition(SpringDocument document) {
        return document.telling().stream().filter(name -> SpringName.of(name).isCondition())
                .map(name -> masked(document.property(name).value())).collect(Collectors.joining(", "));
    }
}
