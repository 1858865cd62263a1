/** Mirrors another registry into Roster during a migration. */
@NullMarked
package dev.roster.cli.takeover;

import org.jspecify.annotations.NullMarked;
