package dev.roster.server.api.watch;

import java.time.Duration;

/**
 * Limits of watches on one member.
 *
 * @param maxStreams maximum concurrent streams
 * @param maxPendingEvents maximum events queued for one reader
 * @param maxPendingBytes maximum bytes queued for one reader, unless a single event is larger
 * @param maxSnapshotBytes maximum bytes of documents and instances in one snapshot
 * @param progressInterval how often an idle stream sends a progress event; the API promises 10 s at most
 * @param maxSpread maximum time over which a configuration change is spread, see {@link Jitter}
 * @param maxLifetime after which a stream ends and its reader must authenticate again
 */
public record WatchLimits(int maxStreams, int maxPendingEvents, long maxPendingBytes,
        long maxSnapshotBytes,
        Duration progressInterval, Duration maxSpread, Duration maxLifetime) {}
