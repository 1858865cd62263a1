/** The commands for namespaces that follow a Git repository, and the local checkout of one. */
@NullMarked
package dev.roster.cli.git;

import org.jspecify.annotations.NullMarked;
