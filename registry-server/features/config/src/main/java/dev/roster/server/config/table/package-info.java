/**
 * Shows an item as a table of properties, with the history of each.
 *
 * <p>The entry points are {@link dev.roster.server.config.table.PropertyTables} and
 * {@link dev.roster.server.config.table.PropertyHistories}. Nothing here writes or decrypts: an edited text goes back to
 * the caller, who publishes it like any other.
 */
@NullMarked
package dev.roster.server.config.table;

import org.jspecify.annotations.NullMarked;
