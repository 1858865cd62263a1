package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;

/**
 * Encodes a service definition. Golden tests guard the bytes of each version:
 *
 * <ol>
 *   <li>all fields except slowStart (read as zero) and the flap rules (read as the default);
 *   <li>as 1, followed by those two.
 * </ol>
 */
final class ServiceRecord {
    private static final int VERSION = 2;

    private ServiceRecord() {}

    static Value write(ServiceDefinition definition, String definedBy, Instant definedAt) {
        FlapRules flapping = definition.flapping();
        return new ValueWriter(VERSION)
                .fixed(Double.doubleToLongBits(definition.protectionThreshold()))
                .optionalText(definition.owner())
                .flag(definition.persistent())
                .textMap(definition.metadata())
                .textMap(definition.selectors())
                .text(definedBy)
                .instant(definedAt)
                .duration(definition.slowStart())
                .number(flapping.changes())
                .duration(flapping.window())
                .duration(flapping.quiet())
                .toValue();
    }

    static DefinedService read(KeyValue stored) {
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        try {
            DefinedService service = read(stored, reader);
            reader.end();
            return service;
        } catch (InvalidArgumentException | ArithmeticException e) {
            throw reader.damaged("definition", 0, "makes no sense: " + e.getMessage());
        }
    }

    private static DefinedService read(KeyValue stored, ValueReader reader) {
        double threshold = Double.longBitsToDouble(reader.fixed("protectionThreshold"));
        String owner = reader.optionalText("owner");
        boolean persistent = reader.flag("persistent");
        Map<String, String> metadata = reader.textMap("metadata");
        Map<String, String> selectors = reader.textMap("selectors");
        String definedBy = reader.text("definedBy");
        Instant definedAt = reader.instant("definedAt");
        boolean isVersion1 = reader.version() == 1;
        Duration slowStart = isVersion1 ? Duration.ZERO : reader.duration("slowStart");
        FlapRules flapping = isVersion1 ? FlapRules.DEFAULT : flapping(reader);
        return new DefinedService(RegistryKeys.service(stored.key()),
                new ServiceDefinition(threshold, owner, persistent, metadata, selectors, slowStart, flapping),
                definedBy, definedAt, stored.modified().value());
    }

    private static FlapRules flapping(ValueReader reader) {
        return new FlapRules(Math.toIntExact(reader.number("changes")), reader.duration("window"),
                reader.duration("quiet"));
    }
}
