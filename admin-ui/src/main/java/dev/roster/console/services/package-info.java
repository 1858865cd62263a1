/**
 * Services and their instances.
 *
 * Purpose: who is running, how each is, and why. Must not know: how they are changed, users.
 */
@NullMarked
package dev.roster.console.services;

import org.jspecify.annotations.NullMarked;
