package dev.roster.server.notification;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * The delivery statistics of a receiver on one member, since that member started.
 *
 * @param name its configured name
 * @param waiting events not yet delivered
 * @param sent events delivered
 * @param dropped events that were given up
 * @param lastSentAt the last successful delivery, null if there was none
 * @param failure why the last attempt failed, null if it did not
 * @param failingSince since when every attempt has failed, null if the last did not
 */
public record ReceiverState(String name, int waiting, long sent, long dropped, @Nullable Instant lastSentAt,
        @Nullable String failure, @Nullable Instant failingSince) {}
