package dev.roster.server.rollout.flags;

import dev.roster.client.flags.FlagSet;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.store.Key;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored times of a set's flags. The item's history cannot supply them, because it is pruned.
 *
 * @param version the version of the item that they describe
 */
record SetUsage(long version, Map<String, Times> flags) {
    static final String PREFIX = "flag-uses/";

    private static final int FORMAT = 1;

    record Times(long fingerprint, Instant created, Instant changed, @Nullable Instant used) {}

    static Key key(ItemKey item) {
        return Key.of(PREFIX + item.namespace() + "/" + CompiledSets.name(item));
    }

    static SetUsage read(ReadView view, ItemKey item) {
        return view.find(key(item)).map(stored -> decode(stored.value())).orElseGet(() -> new SetUsage(0, Map.of()));
    }

    boolean wasUsed() {
        return flags.values().stream().anyMatch(times -> times.used != null);
    }

    /** Returns whether a use of a flag later than a time is recorded. */
    boolean wasUsedAfter(String flag, Instant time) {
        Times times = flags.get(flag);
        return times != null && times.used != null && times.used.isAfter(time);
    }

    /** Returns the times for the current version of the set, with further uses. */
    SetUsage updated(ReleaseEntry current, FlagSet set, Map<String, Instant> uses) {
        Map<String, Times> next = new TreeMap<>();
        Instant published = current.publishedAt();
        set.flags().forEach((key, flag) -> {
            Times old = flags.getOrDefault(key, new Times(flag.fingerprint(), published, published, null));
            Instant used = uses.get(key);
            next.put(key, new Times(flag.fingerprint(), old.created,
                    old.fingerprint == flag.fingerprint() ? old.changed : published,
                    used == null || wasUsedAfter(key, used) ? old.used : used));
        });
        return new SetUsage(current.version(), next);
    }

    Value encode() {
        ValueWriter writer = new ValueWriter(FORMAT).number(version).count(flags.size());
        flags.forEach((key, times) -> writer.text(key).fixed(times.fingerprint).instant(times.created)
                .instant(times.changed).optionalInstant(times.used));
        return writer.toValue();
    }

    static SetUsage decode(Value value) {
        ValueReader reader = new ValueReader(value, FORMAT);
        long version = reader.number("version");
        Map<String, Times> flags = new TreeMap<>();
        for (int left = reader.count("flags"); left > 0; left--) {
            flags.put(reader.text("key"), new Times(reader.fixed("fingerprint"), reader.instant("created"),
                    reader.instant("changed"), reader.optionalInstant("used")));
        }
        reader.end();
        return new SetUsage(version, flags);
    }
}
