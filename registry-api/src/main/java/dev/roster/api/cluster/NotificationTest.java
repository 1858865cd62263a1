package dev.roster.api.cluster;

import java.util.List;

/**
 * The result of test messages.
 *
 * @param member the member that sent them
 * @param results one for each receiver, ordered by name
 */
public record NotificationTest(String member, List<NotificationTestResult> results) {

    /** Copies the list. */
    public NotificationTest {
        results = List.copyOf(results);
    }
}
