package dev.roster.server.config;

import dev.roster.server.config.format.DocumentFormat;
import dev.roster.server.store.ReadView;
import org.jspecify.annotations.Nullable;

/**
 * What a change does to one item, for display. Secrets are encrypted.
 *
 * @param before null if the item does not exist
 * @param after null if it is deleted
 * @param version the new version; null if a review comes first
 * @param warning if it brings back values that turned out badly
 */
public record ItemDifference(ItemKey item, @Nullable Release before, DocumentFormat format, @Nullable String after,
        @Nullable Long version, @Nullable String warning) {

    /** Compares a version with the current one; {@code immediate} is false if a review comes first. */
    public static ItemDifference of(ReadView view, Release next, boolean immediate) {
        Release before = new ConfigView(view).findRelease(next.item()).orElse(null);
        ReleaseEntry entry = next.entry();
        return new ItemDifference(next.item(), before, entry.format(),
                entry.action() == ReleaseEntry.Action.DELETED ? null : next.content(),
                immediate ? (Long) entry.version() : null,
                BadVersions.revivedBy(view, next).orElse(null));
    }
}
