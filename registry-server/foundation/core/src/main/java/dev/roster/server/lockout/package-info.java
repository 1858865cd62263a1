/** Keeps the members from locking Roster's own accounts in other services. */
@NullMarked
package dev.roster.server.lockout;

import org.jspecify.annotations.NullMarked;
