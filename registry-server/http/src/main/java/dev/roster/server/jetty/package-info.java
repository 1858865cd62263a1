/**
 * The Jetty layer below the servlets: shortcuts, pacing of bodies, problem documents for Jetty's own rejections, and
 * the console's in-memory connection to the API.
 *
 * <p>Knows Jetty and {@code web}, but no feature. Only {@code boot} uses it.
 */
@NullMarked
package dev.roster.server.jetty;

import org.jspecify.annotations.NullMarked;
