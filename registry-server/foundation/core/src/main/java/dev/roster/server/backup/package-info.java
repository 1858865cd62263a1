/** The backup file: writing the whole state at one revision, and restoring it into the store. */
@NullMarked
package dev.roster.server.backup;

import org.jspecify.annotations.NullMarked;
