package dev.roster.api.cluster;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A backup in the storage of a cluster.
 *
 * @param name of its file or object
 * @param time when it was taken
 * @param revision the revision that it shows
 * @param bytes its size
 * @param state {@code verified}; {@code unverified} if its verification has not ended; {@code damaged} if it has failed a later one
 * @param checked when it was last checked; null if it is unverified
 */
public record StoredBackup(String name, Instant time, long revision, long bytes, String state,
        @Nullable Instant checked) {}
