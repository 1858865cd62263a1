package dev.roster.server.config;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ReleaseEntry.Action;
import dev.roster.server.config.secret.ReferenceValues;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Key ranges and event decoding for store watches on configuration. */
public final class ConfigChanges {
    private ConfigChanges() {}

    /** Returns the range to watch for all changes of an item: its versions, which carry the content. */
    public static KeyRange range(ItemKey item) {
        return ConfigKeys.versions(item);
    }

    /** Returns the range to watch for rotations of an item's references. */
    public static KeyRange rotations(ItemKey item) {
        return KeyRange.of(ReferenceValues.key(item.secretPlace()));
    }

    /** Returns the item whose references an event has given new values. */
    public static Optional<ItemKey> rotated(KeyEvent event) {
        return ReferenceValues.rotation(event).map(values -> ItemKey.of(values.place()));
    }

    /**
     * Like {@link #decode(KeyEvent)}, with the values of references from the present view. It skips a version whose passwords
     * have been marked as secrets since.
     */
    public static Optional<ItemStatus> decode(KeyEvent event, Supplier<ReadView> view) {
        return decode(event).filter(status -> !isOutdated(status, view)).map(status -> Optional
                .ofNullable(status.release())
                .map(release -> new ItemStatus(status.item(), new ConfigView(view.get()).withReferences(release)))
                .orElse(status));
    }

    /** Returns whether a decoded status must no longer be delivered. */
    public static boolean isOutdated(ItemStatus status, Supplier<ReadView> view) {
        Release release = status.release();
        return release != null && PastSecrets.isOutdated(view.get(), release);
    }

    /** Returns the range to watch for all item changes in a namespace. */
    public static KeyRange range(NamespaceName namespace) {
        return ConfigKeys.versions(namespace);
    }

    /**
     * Decodes a key event into the item's new status. Empty for other keys and for versions that were pruned, staged by
     * a gray release, or only re-encrypted.
     */
    public static Optional<ItemStatus> decode(KeyEvent event) {
        KeyValue current = event.current();
        if (current == null || !ConfigKeys.versions().contains(event.key())) {
            return Optional.empty();
        }
        ItemKey item = ConfigKeys.readVersion(event.key());
        Release release = ReleaseRecord.readRelease(item, current);
        if (release.entry().action() == Action.STAGED || event.previous() != null) {
            return Optional.empty();
        }
        boolean gone = release.entry().action() == Action.DELETED;
        return Optional.of(new ItemStatus(item, gone ? null : release));
    }

    /** Returns the ranges that affect what clients receive: current versions, details, gray releases and values. */
    public static List<KeyRange> deliveryRanges() {
        return List.of(ConfigKeys.details(), GrayMark.all(), ConfigKeys.heads(), ReferenceValues.ALL);
    }

    /** Returns the part of {@link #deliveryRanges} with one key for each item whose name has a prefix. */
    public static KeyRange currentVersions(NamespaceName namespace, String prefix) {
        return ConfigKeys.heads(namespace, prefix);
    }

    /** Returns the item of a key of {@link #deliveryRanges}. */
    public static ItemKey item(Key key) {
        if (ReferenceValues.ALL.contains(key)) {
            return ItemKey.of(ReferenceValues.place(key));
        }
        if (GrayMark.all().contains(key)) {
            return GrayMark.item(key);
        }
        return ConfigKeys.details().contains(key) ? ConfigKeys.readDetails(key) : ConfigKeys.readHead(key);
    }

    /** Returns whether an item was created or deleted, or its format or details changed. */
    public static boolean changesMoreThanContent(KeyEvent event) {
        if (!ConfigKeys.heads().contains(event.key())) {
            return ConfigKeys.details().contains(event.key());
        }
        KeyValue before = event.previous();
        KeyValue now = event.current();
        return before == null || now == null
                || ReleaseRecord.readEntry(before).format() != ReleaseRecord.readEntry(now).format();
    }
}
