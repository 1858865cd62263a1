package dev.roster.server.config.delivery;

import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.PropertyStates.Property;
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
 * Encodes what a {@link SummaryRecord} has no room for: state counts for each of its versions, and the registry id and
 * property states for each of its clients, in the same order. Version 1; a golden test guards the bytes.
 */
final class StatesRecord {
    private static final int VERSION = 1;
    private static final String KEYS = "config/delivery-states/";

    /** In place of the service, which such a client cannot have. */
    private static final String ONLY_A_READER = "";

    private StatesRecord() {}

    /** Returns the key that belongs to a summary's key. */
    static Key key(Key summary) {
        return Key.of(KEYS + summary.utf8().substring(SummaryRecord.KEYS.length()));
    }

    static Value write(DeliverySummary summary) {
        ValueWriter writer = new ValueWriter(VERSION);
        for (Count count : summary.versions()) {
            StateCounts states = count.states();
            writer.number(states.needsRestart()).number(states.overridden()).number(states.unknown())
                    .number(states.notUsed()).number(states.inEffect()).number(states.notApplied())
                    .number(states.untriedByRestart()).number(states.untriedByOverride());
        }
        for (Client client : summary.named()) {
            PropertyStates states = client.report().properties();
            writer.optionalText(client.counts() ? client.service() : ONLY_A_READER).optionalText(client.instance())
                    .choice(states.worst())
                    .number(states.version()).number(states.overriddenVersion()).number(states.total())
                    .count(states.listed().size());
            states.listed().forEach(one -> writer.text(one.name()).choice(one.state()).optionalText(one.detail())
                    .number(one.version()));
        }
        return writer.toValue();
    }

    /** Reads a stored summary with its states, if its member shares any. */
    static DeliverySummary read(ReadView view, ItemName item, KeyValue stored) {
        return complete(view, stored, SummaryRecord.read(item, stored));
    }

    /** Reads a summary for bulk scans: skips the clients unless one has errors or a property that is not in effect. */
    static DeliverySummary readCounts(ReadView view, ItemName item, KeyValue stored) {
        DeliverySummary counts = complete(view, stored, SummaryRecord.readCounts(stored));
        return counts.versions().stream().anyMatch(count -> count.failed() + count.states().notInEffect() > 0)
                ? read(view, item, stored)
                : counts;
    }

    private static DeliverySummary complete(ReadView view, KeyValue stored, DeliverySummary summary) {
        // After a downgrade, the states of an earlier summary remain until their lease expires.
        Optional<KeyValue> states = view.find(key(stored.key()))
                .filter(found -> found.modified().equals(stored.modified()));
        if (states.isEmpty()) {
            return summary;
        }
        ValueReader reader = new ValueReader(states.get().value(), VERSION);
        List<Count> counts = new ArrayList<>();
        for (Count count : summary.versions()) {
            counts.add(count.with(new StateCounts((int) reader.number("needsRestart"),
                    (int) reader.number("overridden"), (int) reader.number("unknown"), (int) reader.number("notUsed"),
                    (int) reader.number("inEffect"), (int) reader.number("notApplied"),
                    (int) reader.number("untriedByRestart"), (int) reader.number("untriedByOverride"))));
        }
        List<Client> clients = new ArrayList<>();
        for (Client client : summary.named()) {
            String service = reader.optionalText("service");
            String instance = reader.optionalText("instance");
            ItemReport report = client.report().with(client.report().errors(), properties(reader));
            clients.add(new Client(client.client(), client.application(), report, client.reportedAt(),
                    ONLY_A_READER.equals(service) ? null : service, instance, !ONLY_A_READER.equals(service)));
        }
        return new DeliverySummary(summary.clients(), counts, clients);
    }

    private static PropertyStates properties(ValueReader reader) {
        DeliveryState worst = reader.choice("worst", DeliveryState.class);
        long version = reader.number("version");
        long overriddenVersion = reader.number("overriddenVersion");
        int total = (int) reader.number("total");
        int count = reader.count("properties");
        List<Property> listed = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            listed.add(new Property(reader.text("name"), reader.choice("state", DeliveryState.class),
                    reader.optionalText("detail"), reader.number("changedBy")));
        }
        return new PropertyStates(worst, version, overriddenVersion, total, listed);
    }
}
