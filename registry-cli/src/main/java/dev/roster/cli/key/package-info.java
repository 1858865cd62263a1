/** Commands for keys. */
@NullMarked
package dev.roster.cli.key;

import org.jspecify.annotations.NullMarked;
