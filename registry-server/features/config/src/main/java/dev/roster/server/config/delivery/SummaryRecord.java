package dev.roster.server.config.delivery;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.Adoption.Client;
import dev.roster.server.config.delivery.Adoption.Count;
import dev.roster.server.config.delivery.ClientReport.BindingError;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Encodes summaries; keys are in the package documentation. Version 1; a golden test guards the bytes. */
final class SummaryRecord {
    static final String KEYS = "config/delivery/";

    private static final int VERSION = 1;

    private SummaryRecord() {}

    static Key key(ItemKey item, String member) {
        return Key.of(KEYS + item + '/' + member);
    }

    /** Returns the range of all members' summaries of an item. */
    static KeyRange keys(ItemKey item) {
        return KeyRange.prefix(KEYS + item + '/');
    }

    /** Returns the range of all summaries in a namespace. */
    static KeyRange keys(NamespaceName namespace) {
        return KeyRange.prefix(KEYS + namespace + '/');
    }

    /** Returns the range of the summaries of items whose names begin with a prefix. */
    static KeyRange keys(NamespaceName namespace, String prefix) {
        return KeyRange.prefix(KEYS + namespace + '/' + prefix);
    }

    /** Returns the name of the member that a summary is of. */
    static String member(Key key) {
        String text = key.utf8();
        return text.substring(text.lastIndexOf('/') + 1);
    }

    /** Returns the name of the item that a summary is of. */
    static ItemName item(Key key) {
        String[] parts = key.utf8().substring(KEYS.length()).split("/", 3);
        return new ItemName(parts[1]);
    }

    static Value write(DeliverySummary summary) {
        ValueWriter writer = new ValueWriter(VERSION).number(summary.clients()).count(summary.versions().size());
        for (Count count : summary.versions()) {
            writer.number(count.version()).number(count.clients()).number(count.applied()).number(count.fetched())
                    .number(count.failed()).number(count.unhealthy());
        }
        writer.count(summary.named().size());
        for (Client pending : summary.named()) {
            ItemReport report = pending.report();
            writer.text(pending.client().value()).optionalText(pending.application()).number(report.fetched())
                    .number(report.applied()).count(report.errors().size());
            report.errors().forEach(error -> writer.text(error.property()).text(error.message()));
            writer.instant(pending.reportedAt());
        }
        return writer.toValue();
    }

    /**
     * Reads a summary.
     *
     * @param item the item that it is of, which is in the key
     */
    static DeliverySummary read(ItemName item, KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        DeliverySummary counts = counts(reader);
        int named = reader.count("pending");
        List<Client> pending = new ArrayList<>(named);
        for (int i = 0; i < named; i++) {
            pending.add(pending(item, reader));
        }
        reader.end();
        return new DeliverySummary(counts.clients(), counts.versions(), pending);
    }

    /** Reads a summary without its clients. */
    static DeliverySummary readCounts(KeyValue stored) {
        return counts(new ValueReader(stored.value(), VERSION));
    }

    private static DeliverySummary counts(ValueReader reader) {
        int clients = (int) reader.number("clients");
        int versions = reader.count("versions");
        List<Count> counts = new ArrayList<>(versions);
        for (int i = 0; i < versions; i++) {
            counts.add(new Count(reader.number("version"), (int) reader.number("running"),
                    (int) reader.number("applied"), (int) reader.number("fetched"), (int) reader.number("failed"),
                    (int) reader.number("unhealthy")));
        }
        return new DeliverySummary(clients, counts, List.of());
    }

    private static Client pending(ItemName item, ValueReader reader) {
        ClientName client = new ClientName(reader.text("client"));
        @Nullable
        String application = reader.optionalText("application");
        long fetched = reader.number("fetchedVersion");
        long applied = reader.number("appliedVersion");
        int count = reader.count("errors");
        List<BindingError> errors = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            errors.add(new BindingError(reader.text("property"), reader.text("message")));
        }
        Instant at = reader.instant("reportedAt");
        return new Client(client, application, new ItemReport(item, fetched, applied, errors), at);
    }
}
