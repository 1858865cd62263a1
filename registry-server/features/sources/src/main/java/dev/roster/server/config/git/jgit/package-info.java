/**
 * Accesses Git repositories with JGit, over HTTP and SSH. Uses nothing from the host: no programs, Git or SSH settings,
 * keys or agent. Independent of items. No JGit class is loaded until a Git source is configured.
 *
 * <p>Clones are bare, one commit deep, and discarded when a fetch fails. JGit has one reader of the machine's settings
 * for a process. A program that embeds the server and follows a repository gets Roster's, which reads none. To bound
 * packs, {@code BoundedClone} extends a class that JGit calls internal. A host's addresses are checked just before JGit
 * resolves the name again; {@code roster.git.allowed-urls} is the guard that does not depend on DNS. For a host that it
 * lists and that an HTTP proxy reaches, the check is skipped: the member's DNS says nothing about where the proxy
 * connects.
 */
@NullMarked
package dev.roster.server.config.git.jgit;

import org.jspecify.annotations.NullMarked;
