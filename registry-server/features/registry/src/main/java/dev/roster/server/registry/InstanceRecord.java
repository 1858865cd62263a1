package dev.roster.server.registry;

import dev.roster.server.argument.InvalidArgumentException;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.RegisteredInstance.Fallback;
import dev.roster.server.registry.instance.Endpoint;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.instance.Traits;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Value;
import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Encodes an instance. Golden tests guard the bytes of each version:
 *
 * <ol>
 *   <li>host, port, secure, ttl, zone, metadata, registeredAt;
 *   <li>all fields except healthySince (read as statusSince), stability, and TLS or gRPC checks; a persistent instance
 *       has no TTL;
 *   <li>as 2, followed by healthySince, the damped flag and the times of health changes;
 *   <li>as 3, with the origin after the checks, which may have a method and headers;
 *   <li>as 4, followed by whether the drain is remembered, the fallback state and the failing indicators. Only an
 *       instance that has one of these is written in it, which needs a finalized upgrade.
 * </ol>
 */
public final class InstanceRecord {
    private static final int PLAIN = 4;
    private static final int VERSION = 5;

    private InstanceRecord() {}

    /** Writes all but the key and the revision, which the store knows. */
    static Value write(RegisteredInstance instance) {
        if (instance.isHidden()) {
            return UnhealthyRecord.write(instance);
        }
        Registration registration = instance.registration();
        Endpoint endpoint = registration.endpoint();
        Traits traits = registration.traits();
        boolean plain = instance.fallback().equals(Fallback.NONE) && !instance.interventions().remembered();
        ValueWriter writer = new ValueWriter(plain ? PLAIN : VERSION)
                .text(endpoint.host())
                .number(endpoint.port())
                .flag(endpoint.secure())
                .count(endpoint.ports().size());
        endpoint.ports().forEach((name, port) -> writer.text(name).number(port));
        writer.optionalDuration(registration.ttl())
                .choice(registration.status())
                .optionalText(traits.zone())
                .optionalText(traits.cluster())
                .optionalText(traits.version())
                .texts(traits.tags())
                .fixed(Double.doubleToLongBits(traits.weight()))
                .textMap(traits.metadata())
                .count(instance.checks().size());
        instance.checks().forEach(state -> CheckFields.write(writer, state));
        writeOrigin(writer, registration.origin());
        write(writer, instance.interventions());
        writer.instant(instance.registeredAt()).instant(instance.statusSince());
        Stability stability = instance.stability();
        writer.instant(instance.healthySince()).flag(stability.damped()).count(stability.changes().size());
        stability.changes().forEach(writer::instant);
        if (!plain) {
            writer.flag(instance.interventions().remembered()).flag(instance.fallback().lastResort())
                    .optionalInstant(instance.fallback().silentSince());
            UnhealthyRecord.write(writer, instance.failing());
        }
        return writer.toValue();
    }

    /** Returns whether a record may be unhealthy, silent or under a remembered drain, without decoding it. */
    static boolean isSpecial(KeyValue stored) {
        return RegistryKeys.isUnhealthy(stored.key()) || stored.value().asBuffer().get() == VERSION;
    }

    /** Returns whether a record has failing indicators; cheap enough for each heartbeat. */
    static boolean isUnhealthy(KeyValue stored) {
        return RegistryKeys.isUnhealthy(stored.key()) || (isSpecial(stored) && read(stored).isUnhealthy());
    }

    public static RegisteredInstance read(KeyValue stored) {
        if (RegistryKeys.isUnhealthy(stored.key())) {
            return UnhealthyRecord.read(stored);
        }
        ValueReader reader = new ValueReader(stored.value(), VERSION);
        try {
            return reader.version() == 1 ? version1(stored, reader) : sinceVersion2(stored, reader);
        } catch (InvalidArgumentException | ArithmeticException e) {
            // Stored data is corrupt: do not report it as the caller's invalid argument.
            throw reader.damaged("registration", 0, "makes no sense: " + e.getMessage());
        }
    }

    private static RegisteredInstance version1(KeyValue stored, ValueReader reader) {
        Registration registration = new Registration(reader.text("host"), port(reader), reader.flag("secure"),
                reader.duration("ttl"), reader.optionalText("zone"), reader.textMap("metadata"));
        Instant registeredAt = reader.instant("registeredAt");
        reader.end();
        return RegisteredInstance.of(RegistryKeys.read(stored.key()), registration, registeredAt)
                .at(stored.modified().value());
    }

    private static RegisteredInstance sinceVersion2(KeyValue stored, ValueReader reader) {
        Endpoint endpoint = new Endpoint(reader.text("host"), port(reader), reader.flag("secure"), ports(reader));
        Duration ttl = reader.optionalDuration("ttl");
        InstanceStatus status = reader.choice("status", InstanceStatus.class);
        Traits traits = new Traits(reader.optionalText("zone"), reader.optionalText("cluster"),
                reader.optionalText("version"), reader.texts("tags"), Double.longBitsToDouble(reader.fixed("weight")),
                reader.textMap("metadata"));
        List<CheckState> checks = new ArrayList<>();
        for (int left = reader.count("checks"); left > 0; left--) {
            checks.add(CheckFields.read(reader));
        }
        Registration registration = new Registration(endpoint, ttl, status, traits,
                checks.stream().map(CheckState::check).toList(),
                reader.version() >= 4 && reader.flag("origin") ? origin(reader) : null);
        OperatorOverrides interventions = interventions(reader);
        Instant registeredAt = reader.instant("registeredAt");
        Instant statusSince = reader.instant("statusSince");
        boolean isVersion2 = reader.version() == 2;
        Instant healthySince = isVersion2 ? statusSince : reader.instant("healthySince");
        Stability stability = isVersion2 ? Stability.STEADY : stability(reader);
        boolean plain = reader.version() <= PLAIN;
        if (!plain && reader.flag("remembered")) {
            interventions = new OperatorOverrides(interventions.override(), interventions.maintenance(), true);
        }
        Fallback fallback = plain
                ? Fallback.NONE
                : new Fallback(reader.flag("lastResort"), reader.optionalInstant("silentSince"));
        RegisteredInstance instance = new RegisteredInstance(RegistryKeys.read(stored.key()), registration, checks,
                interventions, registeredAt, statusSince, healthySince, stability, stored.modified().value(),
                plain ? List.of() : UnhealthyRecord.failing(reader), fallback);
        reader.end();
        return instance;
    }

    private static void writeOrigin(ValueWriter writer, @Nullable Origin origin) {
        writer.flag(origin != null);
        if (origin != null) {
            ForeignRegistration declared = origin.declared();
            writer.text(origin.protocol())
                    .text(declared.service()).text(declared.id()).text(declared.host()).number(declared.port())
                    .texts(declared.tags()).textMap(declared.metadata())
                    .textMap(origin.details()).texts(new TreeSet<>(origin.aliases()));
        }
    }

    private static Origin origin(ValueReader reader) {
        String protocol = reader.text("protocol");
        ForeignRegistration declared = new ForeignRegistration(reader.text("service"), reader.text("id"),
                reader.text("host"), port(reader),
                reader.texts("tags"), reader.textMap("metadata"));
        // Interned, because the index holds every instance and all use the same few detail names.
        Map<String, String> details = new HashMap<>();
        reader.textMap("details").forEach((name, value) -> details.put(name.intern(), value));
        return new Origin(protocol.intern(), declared, details, Set.copyOf(reader.texts("aliases")));
    }

    private static Stability stability(ValueReader reader) {
        boolean damped = reader.flag("damped");
        List<Instant> changes = new ArrayList<>();
        for (int left = reader.count("changes"); left > 0; left--) {
            changes.add(reader.instant("changes"));
        }
        return new Stability(changes, damped);
    }

    private static Map<String, Integer> ports(ValueReader reader) {
        Map<String, Integer> ports = new TreeMap<>();
        for (int left = reader.count("ports"); left > 0; left--) {
            ports.put(reader.text("ports"), port(reader));
        }
        return ports;
    }

    private static int port(ValueReader reader) {
        return Math.toIntExact(reader.number("port"));
    }

    private static void write(ValueWriter writer, OperatorOverrides interventions) {
        OperatorOverride override = interventions.override();
        writer.flag(override != null);
        if (override != null) {
            write(writer, override);
        }
        HostMaintenance maintenance = interventions.maintenance();
        writer.flag(maintenance != null);
        if (maintenance != null) {
            write(writer, maintenance);
        }
    }

    private static OperatorOverrides interventions(ValueReader reader) {
        @Nullable
        OperatorOverride override = reader.flag("override") ? override(reader) : null;
        return new OperatorOverrides(override, reader.flag("maintenance") ? maintenance(reader) : null);
    }

    /** Also used for the host record. */
    static void write(ValueWriter writer, HostMaintenance maintenance) {
        writer.text(maintenance.host()).text(maintenance.reason()).text(maintenance.by()).instant(maintenance.at());
    }

    static HostMaintenance maintenance(ValueReader reader) {
        return new HostMaintenance(reader.text("host"), reader.text("reason"), reader.text("by"), reader.instant("at"));
    }

    static void write(ValueWriter writer, OperatorOverride override) {
        InstanceStatus status = override.status();
        writer.flag(status != null);
        if (status != null) {
            writer.choice(status);
        }
        Double weight = override.weight();
        writer.flag(weight != null);
        if (weight != null) {
            writer.fixed(Double.doubleToLongBits(weight));
        }
        writer.textMap(override.metadata()).text(override.reason()).text(override.by()).instant(override.at());
    }

    static OperatorOverride override(ValueReader reader) {
        @Nullable
        InstanceStatus status = reader.flag("status") ? reader.choice("status", InstanceStatus.class) : null;
        @Nullable
        Double weight = reader.flag("weight") ? Double.longBitsToDouble(reader.fixed("weight")) : null;
        return new OperatorOverride(status, weight, reader.textMap("metadata"), reader.text("reason"),
                reader.text("by"), reader.instant("at"));
    }
}
