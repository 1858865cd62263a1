package dev.roster.server.config.delivery;

import dev.roster.server.config.ItemKey;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.reference.ReferenceStatuses;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Encodes the last rotation that a summary takes into account, and the applied revision of each of its clients. Version 1.
 */
final class RevisionsRecord {

    private static final int VERSION = 1;

    private RevisionsRecord() {}

    /** Returns the key that belongs to a summary's key. */
    static Key key(Key summary) {
        return Key.of("config/delivery-revisions/" + summary.utf8().substring(SummaryRecord.KEYS.length()));
    }

    static Value write(DeliverySummary summary, long rotatedAt) {
        ValueWriter writer = new ValueWriter(VERSION).number(rotatedAt);
        summary.named().forEach(client -> writer.number(client.report().revision()));
        return writer.toValue();
    }

    /** Adds the revisions to a summary. One from before the last rotation counts no client as in effect. */
    static DeliverySummary complete(ReadView view, ItemKey item, KeyValue stored, DeliverySummary summary) {
        Optional<KeyValue> revisions = view.find(key(stored.key()))
                .filter(found -> found.modified().equals(stored.modified()));
        if (revisions.isEmpty()) {
            return summary;
        }
        long rotatedAt = new ReferenceStatuses(view).rotatedAt(item);
        ValueReader reader = new ValueReader(revisions.get().value(), VERSION);
        List<Count> counts = reader.number("rotatedAt") < rotatedAt
                ? summary.versions().stream().map(Count::unconfirmed).toList()
                : summary.versions();
        List<Client> clients = new ArrayList<>();
        for (Client client : summary.named()) {
            clients.add(client.with(client.report().at(reader.number("revision")).after(rotatedAt)));
        }
        return new DeliverySummary(summary.clients(), counts, clients);
    }
}
