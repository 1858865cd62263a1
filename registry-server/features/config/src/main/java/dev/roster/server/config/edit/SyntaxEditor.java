package dev.roster.server.config.edit;

import dev.roster.server.config.edit.PropertyNames.Element;
import dev.roster.server.config.edit.SourceText.Edit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Proposes edits of one document in one syntax. Each edit has alternatives, the preferred one first. A proposal may be
 * wrong: {@link PropertyEdits} verifies it.
 */
interface SyntaxEditor {

    /**
     * A property or a whole list to write.
     *
     * @param values the values at or below the name, by their full names
     * @param neighbor the property beside which it goes if it is new; null for the end of its parent
     * @param precedes whether it goes before that property
     */
    record Put(String name, Map<String, NewValue> values, @Nullable String neighbor, boolean precedes) {

        Put(String name, NewValue value) {
            this(name, Map.of(name, value), null, false);
        }
    }

    /** Changes or adds properties and lists. */
    List<Edit> put(List<Put> puts);

    /**
     * Removes properties, lists and mappings.
     *
     * @param emptied the names that have no property at or below them afterwards
     * @param element the list element that disappears, if later ones have to move up
     */
    List<Edit> remove(Set<String> names, Set<String> emptied, @Nullable Element element);

    /** Adds to the value of a property its type and keys here. */
    default NewValue asWritten(String name, NewValue value) {
        return value;
    }

    /** Returns the characters of a value or list that is written on one line, which may be an alias. */
    @Nullable
    String literal(String name);

    /** Returns whether a property is written at its own place, and not reached through an alias. */
    default boolean defines(String name) {
        return true;
    }

    /** Returns whether a mapping around a property has a merge key. */
    default boolean mayInherit(String name) {
        return false;
    }

    /** Returns the comment of a property, or null if it cannot have one. */
    @Nullable
    Comment comment(String name);
}
