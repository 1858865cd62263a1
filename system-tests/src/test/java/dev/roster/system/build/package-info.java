/** Checks of the build itself. They read source files and poms, and run no code of Roster. */
@NullMarked
package dev.roster.system.build;

import org.jspecify.annotations.NullMarked;
