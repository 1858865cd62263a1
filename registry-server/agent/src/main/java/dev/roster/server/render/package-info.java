/**
 * Renders files from services, configuration and keys, and keeps them current, for programs that read only files.
 *
 * <p>Offers {@link dev.roster.server.render.Renderer}. It runs on the host of those programs as an ordinary client.
 * Templates and commands are local; everything from the servers is untrusted data.
 */
@NullMarked
package dev.roster.server.render;

import org.jspecify.annotations.NullMarked;
