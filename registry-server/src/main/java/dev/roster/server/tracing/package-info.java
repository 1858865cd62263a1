/**
 * Traces of OpenTelemetry from a publication to its last reader. Threads that serve only note times, in
 * {@link dev.roster.server.tracing.Commits} and {@link dev.roster.server.tracing.Publications}; {@link dev.roster.server.tracing.Tracing}
 * makes spans of them a moment later.
 */
@NullMarked
package dev.roster.server.tracing;

import org.jspecify.annotations.NullMarked;
