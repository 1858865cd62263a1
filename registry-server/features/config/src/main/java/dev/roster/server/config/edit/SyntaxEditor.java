package dev.roster.server.config.edit;

import dev.roster.server.config.edit.PropertyNames.Element;
import dev.roster.server.config.edit.SourceText.Edit;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Proposes edits of one document in one syntax. Each method returns alternatives, the preferred one first. A
 * proposal may be wrong: {@link PropertyEdits} verifies it.
 */
interface SyntaxEditor {

    /** Changes or adds one property. */
    List<Edit> set(String name, NewValue value);

    /**
     * Replaces a property and everything below it.
     *
     * @param values by their full names
     */
    List<Edit> replace(String name, Map<String, NewValue> values);

    /**
     * Removes a property, or everything below a name.
     *
     * @param single whether only the value at this name goes
     * @param element the list element that disappears with it, if any
     */
    List<Edit> delete(String name, boolean single, @Nullable Element element);

    /**
     * Changes or adds many properties and lists at once.
     *
     * @param units for each name, the values at or below it by their full names
     */
    List<Edit> setAll(Map<String, Map<String, NewValue>> units);

    /** Removes many properties and whole lists at once. */
    List<Edit> deleteAll(Set<String> names);

    /** Adds to the value of a property how it is written here. */
    default NewValue asWritten(String name, NewValue value) {
        return value;
    }

    /** Returns whether a property is written at its own place, and not reached through an alias. */
    boolean defines(String name);

    /** Returns the comment of a property, or null if it cannot have one. */
    @Nullable
    Comment comment(String name);
}
