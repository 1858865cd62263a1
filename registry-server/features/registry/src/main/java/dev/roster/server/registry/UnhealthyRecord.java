package dev.roster.server.registry;

import dev.roster.server.registry.instance.FailingIndicator;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.util.ArrayList;
import java.util.List;

/**
 * Encodes an unhealthy record. Version 1, which a golden test guards: the bytes of an {@link InstanceRecord}, then the
 * name and message of each failing indicator.
 */
final class UnhealthyRecord {
    private static final int VERSION = 1;

    private UnhealthyRecord() {}

    static Value write(RegisteredInstance instance) {
        ValueWriter writer = new ValueWriter(VERSION).value(InstanceRecord.write(instance.failing(List.of())));
        write(writer, instance.failing());
        return writer.toValue();
    }

    static void write(ValueWriter writer, List<FailingIndicator> failing) {
        writer.count(failing.size());
        failing.forEach(indicator -> writer.text(indicator.name()).text(indicator.message()));
    }

    static RegisteredInstance read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        RegisteredInstance instance = InstanceRecord.read(new KeyValue(RegistryKeys.of(RegistryKeys.read(stored.key())),
                reader.value("instance"), stored.created(), stored.modified(), stored.version(), stored.lease()));
        List<FailingIndicator> failing = failing(reader);
        reader.end();
        return instance.failing(failing);
    }

    static List<FailingIndicator> failing(ValueReader reader) {
        List<FailingIndicator> failing = new ArrayList<>();
        for (int left = reader.count("failing"); left > 0; left--) {
            failing.add(new FailingIndicator(reader.text("name"), reader.text("message")));
        }
        return failing;
    }
}
