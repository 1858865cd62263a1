package dev.roster.server.config.gray;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.GrayMark;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemStatus;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.Optional;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Key ranges and event decoding for store watches on gray releases. */
public final class GrayChanges {
    private GrayChanges() {}

    /** Returns the range to watch for an item's gray releases. */
    public static KeyRange range(ItemKey item) {
        return KeyRange.of(GrayMark.of(item));
    }

    /** Returns the item of a gray release event, empty for other keys. */
    public static Optional<ItemKey> item(KeyEvent event) {
        return GrayMark.all().contains(event.key()) ? Optional.of(GrayMark.item(event.key())) : Optional.empty();
    }

    /**
     * Returns the client's new version after a gray release event: the staged one or the base version again; empty if
     * unchanged. Must not be called for a promotion, which has its own version event.
     *
     * @param view a view of that revision or a later one: versions never change
     */
    public static Optional<ItemStatus> decode(KeyEvent event, GrayClient client, Supplier<ReadView> view) {
        ItemKey item = GrayMark.item(event.key());
        GrayRelease before = read(item, event.previous());
        GrayRelease now = read(item, event.current());
        boolean had = before != null && before.reaches(client);
        boolean has = now != null && now.reaches(client);
        if (now != null && has && (before == null || !had || before.version() != now.version())) {
            return status(item, now.version(), view);
        }
        return before != null && had && !has ? status(item, before.baseVersion(), view) : Optional.empty();
    }

    /** Returns the range to watch for the end of any gray release. */
    public static KeyRange ended() {
        return GrayKeys.allEnded();
    }

    /** Returns the gray release that a change has ended, empty for any other change. */
    public static Optional<GrayRelease> decodeEnd(KeyEvent event) {
        return event.previous() == null && ended().contains(event.key())
                ? Optional.ofNullable(read(GrayKeys.item(event.key()), event.current()))
                : Optional.empty();
    }

    /** Returns the gray release that a change has started, advanced or promoted, empty for any other change. */
    public static Optional<GrayRelease> decodeProgress(KeyEvent event) {
        return item(event).map(item -> read(item, event.current())).filter(now -> {
            GrayRelease before = read(now.item(), event.previous());
            return before == null || before.version() != now.version() || before.step() != now.step();
        }).or(() -> decodeEnd(event).filter(ended -> ended.status() == GrayRelease.Status.PROMOTED));
    }

    private static Optional<ItemStatus> status(ItemKey item, long version, Supplier<ReadView> view) {
        return new ConfigView(view.get()).findVersion(item, version).map(release -> new ItemStatus(item, release));
    }

    private static @Nullable GrayRelease read(ItemKey item, @Nullable KeyValue stored) {
        return stored == null ? null : GrayRecord.read(item, stored);
    }
}
