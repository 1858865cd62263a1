/**
 * OpenTelemetry traces from a publication to its last reader. Serving threads only record times, in
 * {@link dev.roster.server.tracing.Commits} and {@link dev.roster.server.tracing.Publications};
 * {@link dev.roster.server.tracing.Tracing} turns them into spans shortly afterwards.
 *
 * <h2>Design</h2>
 *
 * <p>Neither the log nor stream events have room for a trace context, so the parts of a trace are joined by their
 * revision.
 *
 * <p>The member that committed knows the trace. It continues the caller's {@code traceparent}, decides on sampling, and
 * remembers the commit's span for the revision. A member with readers asks its peers for it. If none responds, ids are
 * derived from cluster and revision, so the members that are left still write into one trace.
 *
 * <p>Commits are seen at the store. A store that wraps the real one sees every way of publishing, and is not there when
 * tracing is off.
 *
 * <p>Readers are bounded by member. The first ones and the first that reject get a span each. The others are counted,
 * and the last one gets its span when no further one has come for a while.
 *
 * <p>The OpenTelemetry SDK batches and exports, by the JDK's HTTP client. Spring Boot's tracing and Micrometer's bridge
 * stay out.
 *
 * <p>Rejected alternatives:
 * <ul>
 * <li>The context in the version's record. That is a new form of the most common record.
 * <li>Derived ids only, with a link to the caller. The pipeline that publishes would not see the readers in its own
 *     trace.
 * <li>A span forevery request. Heartbeats and lookups would drown the few that matter, and pay for it.
 * </ul>
 *
 * <p>Spans arrive some seconds late. Times are those of each member's clock. A reader's span ends when its report
 * arrives, which is later than when it applied the version.
 */
@NullMarked
package dev.roster.server.tracing;

import org.jspecify.annotations.NullMarked;
