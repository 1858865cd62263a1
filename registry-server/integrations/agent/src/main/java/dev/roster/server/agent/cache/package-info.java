/**
 * Caches server responses per token: bounded, encrypted and persistent across restarts. Independent of HTTP.
 *
 * <p>One response may take a quarter of the cache. When it is full, the token with the most data loses its oldest
 * response. The cache is written every 2 seconds and at shutdown. Tokens never reach the disk; with security off, only
 * the folder's permissions protect it.
 */
@NullMarked
package dev.roster.server.agent.cache;

import org.jspecify.annotations.NullMarked;
