/** The one place that connects the restore of a backup with the features; see {@code docs/internals/restore.md}. */
@NullMarked
package dev.roster.server.restore;

import org.jspecify.annotations.NullMarked;
