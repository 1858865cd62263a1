package dev.roster.server.notification;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * How a receiver is served by one member, since that member started.
 *
 * @param name what the settings call it
 * @param waiting events that it has not taken yet
 * @param sent events that it has taken
 * @param dropped events that were given up
 * @param lastSentAt when it took a message last, null if it never did
 * @param failure why the last attempt failed, null if it did not
 * @param failingSince since when every attempt has failed, null if the last did not
 */
public record ReceiverState(String name, int waiting, long sent, long dropped, @Nullable Instant lastSentAt,
        @Nullable String failure, @Nullable Instant failingSince) {}
