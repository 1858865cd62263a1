package dev.roster.server.config.delivery;

import dev.roster.api.deletion.Deletion;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;

/** The time after a member's start in which it cannot know who uses an item, because reports are kept only in memory. */
record ReportGap(Store store, InstantSource clock, Instant startedAt) {
    /** Clients repeat their reports every minute, and may need as long to reconnect. */
    private static final Duration LENGTH = Duration.ofMinutes(2);

    /** Makes the deletion of an older item wait while instances run in its namespace, any of which may use it. */
    Deletion applyTo(ItemKey item, Deletion known) {
        ReadView view = store.view();
        boolean unknown = !known.needsConfirmation() && clock.instant().isBefore(startedAt.plus(LENGTH))
                && new ConfigView(view).findLast(item).filter(last -> last.publishedAt().isBefore(startedAt))
                        .isPresent()
                && view.read(KeyRange.prefix(Lease.INSTANCE_PREFIX.utf8() + item.namespace() + '/'), Integer.MAX_VALUE)
                        .keys().stream().anyMatch(stored -> !stored.lease().equals(LeaseId.NONE));
        return unknown
                ? new Deletion(known.name(), known.removes(), List.of(), List.of(),
                        "the server has just started, and does not know yet which running instances use it",
                        known.restorableUntil())
                : known;
    }
}
