package dev.roster.api.cluster;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A member's delivery statistics for a notification receiver, since the member started.
 *
 * @param name its configured name
 * @param waiting events not yet delivered
 * @param sent events delivered
 * @param dropped events dropped
 * @param lastSentAt when it last accepted a message, null if it never did
 * @param failure why the last attempt failed, null if it did not
 * @param failingSince since when every attempt has failed, null if the last did not
 */
public record NotificationReceiver(String name, int waiting, long sent, long dropped, @Nullable Instant lastSentAt,
        @Nullable String failure, @Nullable Instant failingSince) {}
