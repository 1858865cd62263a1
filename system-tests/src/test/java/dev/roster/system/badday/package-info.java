/** A rehearsal of one incident after another on the same cluster, with the fixtures of the tests that cover each alone. */
@NullMarked
package dev.roster.system.badday;

import org.jspecify.annotations.NullMarked;
