/**
 * Line by line differences between two documents, as the hunks of a unified or a side-by-side table.
 *
 * Must not know: configuration, Roster, HTTP. Pure functions, safe from every thread.
 */
@NullMarked
package dev.roster.console.diff;

import org.jspecify.annotations.NullMarked;
