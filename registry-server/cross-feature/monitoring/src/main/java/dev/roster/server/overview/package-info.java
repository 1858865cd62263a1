/** Read-only views across features: search, what needs attention, and recent changes. */
@NullMarked
package dev.roster.server.overview;

import org.jspecify.annotations.NullMarked;
