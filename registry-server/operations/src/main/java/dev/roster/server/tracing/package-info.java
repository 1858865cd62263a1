/**
 * OpenTelemetry traces from a publication to its last reader. Serving threads only record times, in
 * {@link dev.roster.server.tracing.Commits} and {@link dev.roster.server.tracing.Publications};
 * {@link dev.roster.server.tracing.Tracing} turns them into spans shortly afterwards.
 */
@NullMarked
package dev.roster.server.tracing;

import org.jspecify.annotations.NullMarked;
