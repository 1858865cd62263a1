/** Commands for change sets, undo and the timeline. */
@NullMarked
package dev.roster.cli.change;

import org.jspecify.annotations.NullMarked;
