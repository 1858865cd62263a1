/**
 * Accesses Git repositories with JGit, over HTTP and SSH. Uses nothing from the host: no programs, Git or SSH settings,
 * keys or agent. Independent of items. No JGit class is loaded until a Git source is configured.
 */
@NullMarked
package dev.roster.server.config.git.jgit;

import org.jspecify.annotations.NullMarked;
