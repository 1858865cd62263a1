package dev.roster.server.config;

import dev.roster.server.config.format.DocumentFormat;
import org.jspecify.annotations.Nullable;

/**
 * What a change does to one item, for display. Secrets are encrypted.
 *
 * @param before null if the item does not exist
 * @param after null if it is deleted
 * @param version the new version; null if a review comes first
 */
public record ItemDifference(ItemKey item, @Nullable Release before, DocumentFormat format, @Nullable String after,
        @Nullable Long version) {

    /** Compares two versions; {@code immediate} is false if a review comes first. */
    public static ItemDifference of(@Nullable Release before, Release next, boolean immediate) {
        ReleaseEntry entry = next.entry();
        return new ItemDifference(next.item(), before, entry.format(),
                entry.action() == ReleaseEntry.Action.DELETED ? null : next.content(),
                immediate ? (Long) entry.version() : null);
    }
}
