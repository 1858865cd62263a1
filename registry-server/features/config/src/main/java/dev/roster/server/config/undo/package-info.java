/**
 * Reverts a change set, or restores an application or a namespace to a time, as one change. It stores nothing of its own: it reads
 * the history of items, and writes through {@link dev.roster.server.config.WriteRules}. The API uses
 * {@link dev.roster.server.config.undo.Undos}.
 */
@NullMarked
package dev.roster.server.config.undo;

import org.jspecify.annotations.NullMarked;
