/**
 * What holds for all configuration of a namespace: review, history, and the keys that encrypt its secrets.
 *
 * Purpose: shows the rules to everybody, and lets admins change them. Must not know: single items, services, users.
 */
@NullMarked
package dev.roster.console.rules;

import org.jspecify.annotations.NullMarked;
