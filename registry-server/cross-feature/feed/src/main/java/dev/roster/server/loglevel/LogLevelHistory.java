package dev.roster.server.loglevel;

import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Store;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;

/** The log levels that this member has seen being set, since the store keeps one only while it lasts. Thread-safe. */
public final class LogLevelHistory {
    /** Limit (Service discovery): Temporary log levels in the timelines of a member. */
    private static final int MAX_ENTRIES = 5000;

    private static final KeyRange ALL = KeyRange.prefix(LevelView.ROOT);

    private final Store store;
    private final InstantSource clock;
    private final SequencedMap<String, Entry> byId = new LinkedHashMap<>();
    /** The keys of the levels that last, by id. */
    private final Map<String, Key> lasting = new HashMap<>();
    private long seen;

    /** A level was set, or it was ended early if its state is {@code ENDED}. */
    public record Entry(Instant at, ServiceKey service, TemporaryLogLevel level) {}

    public LogLevelHistory(Store store, InstantSource clock) {
        this.store = store;
        this.clock = clock;
    }

    /** Notes the new levels, and those that were ended early. Call it every second; it does not block. */
    public synchronized void follow() {
        LevelView levels = new LevelView(store.view(), clock.instant());
        for (KeyValue stored : levels.view().read(ALL, Integer.MAX_VALUE).keys()) {
            if (stored.modified().value() > seen) {
                StoredLevel.read(stored).forEach(level -> noteStart(stored.key(), level));
            }
        }
        seen = levels.view().revision().value();
        lasting.entrySet().removeIf(one -> hasEnded(levels, one.getKey(), one.getValue()));
        while (byId.size() > MAX_ENTRIES) {
            byId.pollFirstEntry();
        }
    }

    private void noteStart(Key key, StoredLevel level) {
        InstanceKey instance = LevelView.instanceOf(key);
        if ((instance == null || !level.isShared()) && !byId.containsKey(level.id())) {
            byId.put(level.id(), new Entry(level.setAt(), LevelView.serviceOf(key),
                    level.with(LogLevelState.PENDING, null).show(level.setAt(), false, instance)));
            lasting.put(level.id(), key);
        }
    }

    private boolean hasEnded(LevelView levels, String id, Key key) {
        Entry start = byId.get(id);
        // An instance ends a level by its own clock, which may be a little early.
        if (start == null || levels.now().plusSeconds(2).isAfter(start.level.endsAt())) {
            return true;
        }
        InstanceKey instance = LevelView.instanceOf(key);
        Optional<StoredLevel> current = (instance == null ? levels.at(key) : levels.of(instance)).stream()
                .filter(one -> one.logger().equals(start.level.logger())
                        && one.state().compareTo(LogLevelState.ENDING) < 0)
                .findAny();
        if (current.isPresent()) {
            // The entry of a level that replaces it says enough.
            return !current.get().id().equals(id);
        }
        TemporaryLogLevel set = start.level;
        byId.put(id + "-end", new Entry(levels.now(), start.service,
                new TemporaryLogLevel(id, set.logger(), set.level(), LogLevelState.ENDED, Duration.ZERO, levels.now(),
                        set.setAt(), set.setBy(), set.reason(), null, set.instance())));
        return true;
    }

    /** Returns those of a namespace. Like the levels themselves, they are for the editors of a service. */
    public synchronized List<Entry> of(Caller caller, NamespaceName namespace) {
        follow();
        return byId.values().stream()
                .filter(one -> one.service.namespace().equals(namespace)
                        && caller.may(Role.EDITOR, one.service.place()))
                .toList();
    }
}
