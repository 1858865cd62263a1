/**
 * The commands of the server's jar, which {@code bin/roster} delegates to. They work on a stopped member's data
 * directory, or call a server as any client does. No command depends on the composition root.
 */
@NullMarked
package dev.roster.server.cli;

import org.jspecify.annotations.NullMarked;
