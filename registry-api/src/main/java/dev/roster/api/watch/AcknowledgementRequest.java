package dev.roster.api.watch;

import org.jspecify.annotations.Nullable;

/**
 * Acknowledges that the client of a stream has received and applied all changes up to a revision.
 *
 * @param revision the revision of an event of the stream; required
 */
public record AcknowledgementRequest(@Nullable Long revision) {}
