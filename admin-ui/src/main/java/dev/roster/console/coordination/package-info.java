/**
 * What programs agree upon.
 *
 * Purpose: shows who holds and who waits, and lets operators step in. Must not know: services, configuration.
 */
@NullMarked
package dev.roster.console.coordination;

import org.jspecify.annotations.NullMarked;
