/** The pages that create, copy, change, delete and undelete an environment. */
@NullMarked
package dev.roster.console.environments;

import org.jspecify.annotations.NullMarked;
