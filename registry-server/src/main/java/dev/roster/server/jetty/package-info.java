/**
 * What the HTTP server does below the servlets: it answers frequent requests before the filters, paces the reading of bodies, words its own
 * refusals as the API does, and lets the console call the API without a socket.
 *
 * <p>Knows Jetty and {@code web}, and no feature. Only {@code boot} uses it, so that no edge depends on which server carries it.
 */
@NullMarked
package dev.roster.server.jetty;

import org.jspecify.annotations.NullMarked;
