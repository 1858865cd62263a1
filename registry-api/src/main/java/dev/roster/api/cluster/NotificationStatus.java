package dev.roster.api.cluster;

import java.util.List;

/**
 * The status of the notification receivers.
 *
 * @param member the reporting member: the leader, which sends the notifications, unless it is unreachable
 * @param receivers ordered by name; empty if none is set up
 */
public record NotificationStatus(String member, List<NotificationReceiver> receivers) {

    /** Copies the list. */
    public NotificationStatus {
        receivers = List.copyOf(receivers);
    }
}
