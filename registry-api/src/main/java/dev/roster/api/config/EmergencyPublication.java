package dev.roster.api.config;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A version that was published without the review that its namespace requires.
 *
 * @param namespace where the item is
 * @param name name of the item
 * @param version the version
 * @param reason why it could not wait
 * @param publishedBy who published it
 * @param publishedAt when
 * @param changeSet id of the change set that it is from, null if it is from none
 * @param reviewedBy who reviewed it afterwards, null while the review is pending
 * @param reviewedAt when, null while it waits
 * @param comment the reviewer's comment, null if none
 * @param actions {@code review} if the caller may review it; only in the list of those that wait
 * @param stopped true if the user did not publish the version, but stopped its canary or gray release
 */
public record EmergencyPublication(String namespace, String name, long version, String reason, String publishedBy,
        Instant publishedAt, @Nullable Long changeSet, @Nullable String reviewedBy, @Nullable Instant reviewedAt,
        @Nullable String comment, @Nullable List<String> actions, @Nullable Boolean stopped) {}
