/**
 * Reaches Git repositories with JGit, by HTTP and SSH. Uses nothing of the machine: no program, no settings of Git or SSH, no key and no
 * agent. Knows no items. No class of JGit is loaded before a repository is followed.
 */
@NullMarked
package dev.roster.server.config.git.jgit;

import org.jspecify.annotations.NullMarked;
