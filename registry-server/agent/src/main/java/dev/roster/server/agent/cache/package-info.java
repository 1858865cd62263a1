/** Caches server responses per token: bounded, encrypted and persistent across restarts. Independent of HTTP. */
@NullMarked
package dev.roster.server.agent.cache;

import org.jspecify.annotations.NullMarked;
