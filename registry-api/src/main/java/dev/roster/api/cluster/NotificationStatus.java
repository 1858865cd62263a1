package dev.roster.api.cluster;

import java.util.List;

/**
 * How the receivers of notifications stand.
 *
 * @param member who says so: the leader, which sends, unless it cannot be asked
 * @param receivers ordered by name; empty if none is set up
 */
public record NotificationStatus(String member, List<NotificationReceiver> receivers) {

    /** Copies the list. */
    public NotificationStatus {
        receivers = List.copyOf(receivers);
    }
}
