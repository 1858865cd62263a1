/** Commands for feature flags. */
@NullMarked
package dev.roster.cli.flag;

import org.jspecify.annotations.NullMarked;
