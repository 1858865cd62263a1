/**
 * Writes files for programs that read nothing else, from services, configuration and keys, and keeps them current.
 *
 * <p>Offers {@link dev.roster.server.render.Renderer}. It runs on the host of those programs and is a client of the servers like
 * any other. Templates and commands are the host's own; everything that comes from the servers is data, and is not trusted.
 */
@NullMarked
package dev.roster.server.render;

import org.jspecify.annotations.NullMarked;
