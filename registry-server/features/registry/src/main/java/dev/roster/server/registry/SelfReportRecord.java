package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.SelfReport.Component;
import dev.roster.server.registry.SelfReport.Health;
import dev.roster.server.registry.SelfReport.Imports;
import dev.roster.server.registry.SelfReport.Item;
import dev.roster.server.registry.SelfReport.Lookups;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A stored report. Version 1, which a golden test guards: the time, the start time, then each part after a flag.
 *
 * @param startTime the {@code start-time} in the instance's metadata, which tells it from a successor with its id
 */
record SelfReportRecord(Instant changedAt, @Nullable String startTime, SelfReport report) {
    private static final int VERSION = 1;

    Value write() {
        ValueWriter writer = new ValueWriter(VERSION).instant(changedAt).optionalText(startTime);
        Health health = report.health();
        writer.flag(health != null);
        if (health != null) {
            writer.text(health.status()).optionalText(health.group()).count(health.components().size());
            health.components().forEach(
                    one -> writer.text(one.path()).text(one.status()).optionalText(one.reason()).flag(one.ignored()));
            writer.number(health.omitted());
        }
        Lookups lookups = report.lookups();
        writer.flag(lookups != null);
        if (lookups != null) {
            writer.texts(lookups.services().stream().map(ServiceName::value).toList()).number(lookups.omitted());
        }
        Imports imports = report.imports();
        writer.flag(imports != null);
        if (imports != null) {
            writer.text(imports.client()).count(imports.items().size());
            imports.items().forEach(item -> writer.text(item.namespace().value()).text(item.name()));
            writer.number(imports.omitted());
        }
        return writer.toValue();
    }

    static SelfReportRecord read(Value value) {
        ValueReader reader = new ValueReader(value, VERSION);
        SelfReportRecord record = new SelfReportRecord(reader.instant("changedAt"), reader.optionalText("startTime"),
                new SelfReport(reader.flag("health") ? health(reader) : null,
                        reader.flag("lookups") ? lookups(reader) : null,
                        reader.flag("imports") ? imports(reader) : null));
        reader.end();
        return record;
    }

    private static Health health(ValueReader reader) {
        String status = reader.text("status");
        String group = reader.optionalText("group");
        List<Component> components = new ArrayList<>();
        for (int left = reader.count("components"); left > 0; left--) {
            components.add(new Component(reader.text("path"), reader.text("status"), reader.optionalText("reason"),
                    reader.flag("ignored")));
        }
        return new Health(status, group, components, omitted(reader));
    }

    private static Lookups lookups(ValueReader reader) {
        return new Lookups(reader.texts("services").stream().map(ServiceName::new).toList(), omitted(reader));
    }

    private static Imports imports(ValueReader reader) {
        String client = reader.text("client");
        List<Item> items = new ArrayList<>();
        for (int left = reader.count("items"); left > 0; left--) {
            items.add(new Item(new NamespaceName(reader.text("namespace")), reader.text("item")));
        }
        return new Imports(client, items, omitted(reader));
    }

    private static int omitted(ValueReader reader) {
        return Math.toIntExact(reader.number("omitted"));
    }
}
