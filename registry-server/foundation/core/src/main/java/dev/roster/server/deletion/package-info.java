/** The one rule for destructive actions: a deletion that something depends on waits for a confirmation. */
@NullMarked
package dev.roster.server.deletion;

import org.jspecify.annotations.NullMarked;
