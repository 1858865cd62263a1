package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * Something that an undo leaves as it is.
 *
 * @param item the item
 * @param name a property or flag; null for the item as a whole
 * @param reason why
 */
public record UndoNote(String item, @Nullable String name, UndoReason reason) {}
