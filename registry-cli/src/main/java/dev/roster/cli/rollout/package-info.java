/** Commands for gray releases and canaries. */
@NullMarked
package dev.roster.cli.rollout;

import org.jspecify.annotations.NullMarked;
