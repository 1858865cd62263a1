/**
 * The HTTP API of Spring Cloud Config server, for its own clients (docs/reference/config-server.md).
 *
 * <p>Offers {@link dev.roster.server.protocol.config.ConfigServerHandler}. It parses paths, and formats and caches
 * responses. Which documents apply, and who may read them, is decided in {@code config.effective}.
 */
@NullMarked
package dev.roster.server.protocol.config;

import org.jspecify.annotations.NullMarked;
