/** What a destructive action removes, and what depends on it. */
@NullMarked
package dev.roster.api.deletion;

import org.jspecify.annotations.NullMarked;
