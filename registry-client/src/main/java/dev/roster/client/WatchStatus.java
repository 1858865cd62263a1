package dev.roster.client;

import java.net.URI;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The status of a client's watch stream.
 *
 * @param connected whether a member is streaming changes now
 * @param address that member's address, null if not connected
 * @param revision the store revision up to which everything watched is known, 0 if nothing is
 * @param since when {@code connected} last changed
 * @param failure why it is not connected, null if it is, or if nothing is watched yet
 */
public record WatchStatus(boolean connected, @Nullable URI address, long revision, Instant since,
        @Nullable RosterException failure) {}
