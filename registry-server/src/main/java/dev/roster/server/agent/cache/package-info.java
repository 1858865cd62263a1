/**
 * Keeps answers of the servers, each for the token that was given it: bounded, encrypted, and across restarts. Knows no HTTP.
 */
@NullMarked
package dev.roster.server.agent.cache;

import org.jspecify.annotations.NullMarked;
