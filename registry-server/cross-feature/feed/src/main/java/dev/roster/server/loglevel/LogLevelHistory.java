package dev.roster.server.loglevel;

import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/** The log levels that this member has seen being set, since the store keeps one only while it lasts. Thread-safe. */
public final class LogLevelHistory {
    /** Limit (Service discovery): Temporary log levels in the timelines of a member. */
    private static final int MAX_ENTRIES = 5000;

    private static final KeyRange ALL = KeyRange.prefix(LogLevels.ROOT);

    private final Store store;
    private final SequencedMap<String, Entry> byId = new LinkedHashMap<>();
    private long seen;

    /** A level of an instance of a service. */
    public record Entry(ServiceKey service, TemporaryLogLevel level) {}

    public LogLevelHistory(Store store) {
        this.store = store;
    }

    /** Notes the new levels. Call it every second; it does not block. */
    public synchronized void follow() {
        ReadView view = store.view();
        for (KeyValue stored : view.read(ALL, Integer.MAX_VALUE).keys()) {
            if (stored.modified().value() > seen) {
                String[] names = stored.key().utf8().split("[/!]", -1);
                ServiceKey service = new ServiceKey(new NamespaceName(names[1]), new ServiceName(names[2]));
                StoredLevel.read(stored)
                        .forEach(level -> byId.putIfAbsent(level.id(),
                                new Entry(service, level.show(level.setAt(), false))));
            }
        }
        seen = view.revision().value();
        while (byId.size() > MAX_ENTRIES) {
            byId.pollFirstEntry();
        }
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
