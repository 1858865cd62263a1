/**
 * The Git repository that a namespace follows.
 *
 * Purpose: shows which commit is live and why a later one is not, and lets admins set it up. Must not know: single items, services, users.
 */
@NullMarked
package dev.roster.console.git;

import org.jspecify.annotations.NullMarked;
