package dev.roster.server.config.delivery;

import dev.roster.server.store.Key;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.Map;
import java.util.SortedMap;

/** Encodes how many of a summary's clients, by application, may not read secrets. Version 1. */
final class MaskedRecord {

    private static final int VERSION = 1;
    private static final int MAX_APPLICATIONS = 100;

    private MaskedRecord() {}

    /** Returns the key that belongs to a summary's key. */
    static Key key(Key summary) {
        return Key.of("config/delivery-masked/" + summary.utf8().substring(SummaryRecord.KEYS.length()));
    }

    static Value write(SortedMap<String, Integer> clients) {
        ValueWriter writer = new ValueWriter(VERSION).count(Math.min(clients.size(), MAX_APPLICATIONS));
        clients.entrySet().stream().limit(MAX_APPLICATIONS)
                .forEach(one -> writer.text(one.getKey()).number(one.getValue()));
        return clients.isEmpty() ? Value.EMPTY : writer.toValue();
    }

    static void addTo(Map<String, Integer> clients, Value stored) {
        ValueReader reader = new ValueReader(stored, VERSION);
        for (int left = reader.count("applications"); left > 0; left--) {
            clients.merge(reader.text("application"), (int) reader.number("clients"), Integer::sum);
        }
    }
}
