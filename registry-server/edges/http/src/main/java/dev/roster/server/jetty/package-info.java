/**
 * The Jetty layer below the servlets: shortcuts, pacing of bodies, problem documents for Jetty's own rejections, and
 * the console's in-memory connection to the API.
 *
 * <p>Knows Jetty and {@code web}, but no feature. Only {@code boot} uses it.
 *
 * <h2>Why Jetty</h2>
 *
 * <p>A member holds thousands of idle streams. On JDK 25 each took 10 KB of heap with Jetty, 12 KB with WebFlux on
 * Netty and 101 KB with Tomcat. WebFlux needs the least CPU time, but virtual threads allow plain blocking code. Spring
 * Boot 4 does not support Undertow. An open stream leaves the servlet container, see {@code StreamHandover}.
 *
 * <h2>Shortcuts</h2>
 *
 * <p>Filters and dispatch cost more than a heartbeat or a registration itself. A {@code @Direct} handler is therefore
 * called from here if the caller is known at once, is no browser, and sends no query, plain names and at most 16 KiB of
 * JSON. Path, role and audit action come from the annotations that Spring uses, since a second implementation would
 * drift. The choice is made before the handler runs, so nothing runs twice. Callers with a client certificate, and
 * servers with a context path, always go through Spring MVC. Shortcuts count in {@code http.server.requests}, but not
 * among the active requests.
 *
 * <p>A cached lookup is reused after a check of the history for changes to its service, and a document while its
 * version is current. Documents with secrets or a gray release are never cached.
 *
 * <h2>The embedded console</h2>
 *
 * <p>It calls the API through {@code InnerConnector}, which has no socket, so {@code X-Forwarded-For} is trusted there.
 * The server's own port would need trust in its certificate, and perhaps a client certificate. A plain loopback port
 * would be open to other local users, and Java calls would put access decisions in two places.
 */
@NullMarked
package dev.roster.server.jetty;

import org.jspecify.annotations.NullMarked;
