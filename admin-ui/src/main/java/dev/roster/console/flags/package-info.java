/** The list of feature flags and the form of one flag. Edits are published through the configuration editor. */
@NullMarked
package dev.roster.console.flags;

import org.jspecify.annotations.NullMarked;
