/** How commands find and sign in to a server. */
@NullMarked
package dev.roster.cli.connection;

import org.jspecify.annotations.NullMarked;
