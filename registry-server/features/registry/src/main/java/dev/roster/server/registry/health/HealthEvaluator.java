package dev.roster.server.registry.health;

import dev.roster.server.registry.CheckState;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.OperatorOverrides.OperatorOverride;
import dev.roster.server.registry.OriginalNames;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegisteredService;
import dev.roster.server.registry.health.HealthIssue.Kind;
import dev.roster.server.registry.health.ServiceHealth.Distribution;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.ServiceKey;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Derives the health of a service and its worst issue. A pure function of the service. */
final class HealthEvaluator {
    private HealthEvaluator() {}

    /** @param known whether the service has had an instance */
    static ServiceHealth judge(RegisteredService service, boolean known) {
        return judge(service, known, null);
    }

    /** @param remembered the original name of a service that has lost its instances */
    static ServiceHealth judge(RegisteredService service, boolean known, @Nullable String remembered) {
        String original = remembered == null ? OriginalNames.of(service) : remembered;
        List<RegisteredInstance> instances = service.instances();
        int healthy = (int) instances.stream().filter(instance -> instance.status().isHealthy()).count();
        Map<String, Integer> versions = count(instances, SharedTrait.Kind.VERSION);
        String owner = service.definition().owner();
        return new ServiceHealth(service.key(), concern(service, healthy, known), instances.size(), healthy,
                Distribution.of(versions),
                Distribution.of(count(instances, SharedTrait.Kind.ZONE)), changedAt(service), owner,
                words(service.key(), original, owner, versions), InstanceAddresses.of(instances), original);
    }

    private static @Nullable HealthIssue concern(RegisteredService service, int healthy, boolean known) {
        List<RegisteredInstance> all = service.instances();
        if (all.isEmpty()) {
            return new HealthIssue(known ? Kind.LOST : Kind.NO_INSTANCE, 0, 0, null, "", null, null, List.of());
        }
        Map<Kind, List<RegisteredInstance>> concerned = new EnumMap<>(Kind.class);
        for (RegisteredInstance instance : all) {
            Kind kind = kind(instance);
            if (kind != null) {
                concerned.computeIfAbsent(kind, _ -> new ArrayList<>()).add(instance);
            }
        }
        List<RegisteredInstance> failing = Stream.of(Kind.DOWN, Kind.FLAPPING)
                .flatMap(kind -> concerned.getOrDefault(kind, List.of()).stream()).toList();
        if (!failing.isEmpty() && healthy == 0) {
            return concern(Kind.NONE_UP, failing, all);
        }
        List<RegisteredInstance> offered = failing.stream().filter(instance -> !instance.isUnhealthy()).toList();
        if (!offered.isEmpty() && service.protection().isActive()) {
            return concern(Kind.PROTECTED, offered, all);
        }
        // Others carry the traffic while one starts.
        if (healthy > 0) {
            concerned.remove(Kind.STARTING);
        }
        return concerned.entrySet().stream().findFirst().map(worst -> concern(worst.getKey(), worst.getValue(), all))
                .orElse(null);
    }

    /** Returns the issue of an instance, null if it has none. */
    private static @Nullable Kind kind(RegisteredInstance instance) {
        InstanceStatus status = instance.status();
        return switch (instance.statusSource()) {
            case MAINTENANCE -> Kind.MAINTENANCE;
            case FLAPPING -> Kind.FLAPPING;
            case OVERRIDDEN -> status.isHealthy()
                    ? Kind.OVERRIDDEN
                    : status == InstanceStatus.DRAINING ? Kind.DRAINING : Kind.OUT_OF_SERVICE;
            case REGISTERED, CHECKED -> switch (status) {
                case DOWN -> Kind.DOWN;
                case WARNING -> Kind.WARNING;
                case STARTING -> Kind.STARTING;
                case DRAINING -> Kind.DRAINING;
                case OUT_OF_SERVICE -> Kind.OUT_OF_SERVICE;
                case UP -> ownWarning(instance).isPresent()
                        ? Kind.WARNING
                        : hasOtherWeight(instance) ? Kind.OVERRIDDEN : null;
            };
        };
    }

    /** Returns what an instance that is up reports in its metadata. */
    private static Optional<Reason> ownWarning(RegisteredInstance instance) {
        return ConfigDenial.of(instance).or(() -> SettingsWarning.of(instance));
    }

    private static boolean hasOtherWeight(RegisteredInstance instance) {
        OperatorOverride override = instance.interventions().override();
        return override != null && override.weight() != null;
    }

    private static HealthIssue concern(Kind kind, List<RegisteredInstance> concerned, List<RegisteredInstance> all) {
        Reason reason = mostFrequent(concerned);
        Instant since = concerned.stream().map(RegisteredInstance::statusSince).min(Comparator.naturalOrder())
                .orElse(null);
        return new HealthIssue(kind, concerned.size(), all.size(), reason.check(), reason.detail(), reason.by(), since,
                kind.need() == HealthIssue.Need.ATTENTION ? shared(concerned, all) : List.of());
    }

    /** The reason for a status: the failing check or the operator who set it, with the message. */
    record Reason(@Nullable String check, String detail, @Nullable String by) {}

    private static Reason mostFrequent(List<RegisteredInstance> concerned) {
        Map<Reason, Integer> reasons = new HashMap<>();
        Reason most = reason(concerned.getFirst());
        for (RegisteredInstance instance : concerned) {
            Reason reason = ownWarning(instance).orElseGet(() -> reason(instance));
            if (reasons.merge(reason, 1, Integer::sum) > reasons.getOrDefault(most, 0)) {
                most = reason;
            }
        }
        return most;
    }

    static Reason reason(RegisteredInstance instance) {
        HostMaintenance maintenance = instance.interventions().maintenance();
        if (maintenance != null) {
            return new Reason(null, maintenance.reason(), maintenance.by());
        }
        OperatorOverride override = instance.interventions().override();
        if (instance.isUnhealthy() && instance.statusSource() != RegisteredInstance.StatusSource.OVERRIDDEN) {
            // Without the message: reasons are shown to readers.
            return new Reason(instance.failing().getFirst().name(), "", null);
        }
        if (instance.isSilent() && instance.statusSource() != RegisteredInstance.StatusSource.OVERRIDDEN) {
            return new Reason("roster-heartbeat", "no heartbeat; self-preservation keeps the instance", null);
        }
        if (override != null && (override.status() != null || instance.status() == InstanceStatus.UP)) {
            return new Reason(null, override.reason(), override.by());
        }
        return instance.checks().stream().filter(check -> check.status() != CheckStatus.PASSING)
                .max(Comparator.comparing(CheckState::status))
                .map(check -> new Reason(check.check().id().value(), check.output(), null))
                .orElse(new Reason(null, "", null));
    }

    /**
     * Returns traits that all of {@code some} have and no other instance has: a likely cause. A single instance differs
     * in too many ways, so only its version counts.
     */
    static List<SharedTrait> shared(List<RegisteredInstance> some, List<RegisteredInstance> all) {
        return some.size() == all.size()
                ? List.of()
                : Stream.of(SharedTrait.Kind.values())
                        .filter(kind -> some.size() > 1 || kind == SharedTrait.Kind.VERSION)
                        .flatMap(kind -> shared(kind, some, all).stream()).toList();
    }

    private static List<SharedTrait> shared(SharedTrait.Kind kind, List<RegisteredInstance> some,
            List<RegisteredInstance> all) {
        String value = value(some.getFirst(), kind);
        return value != null && count(some, kind).getOrDefault(value, 0) == some.size()
                && count(all, kind).getOrDefault(value, 0) == some.size()
                        ? List.of(new SharedTrait(kind, value))
                        : List.of();
    }

    static @Nullable String value(RegisteredInstance instance, SharedTrait.Kind kind) {
        return switch (kind) {
            case VERSION -> instance.labels().version();
            case ZONE -> instance.registration().traits().zone();
            case HOST -> instance.registration().endpoint().host();
        };
    }

    static Map<String, Integer> count(List<RegisteredInstance> instances, SharedTrait.Kind kind) {
        return count(instances, instance -> value(instance, kind));
    }

    private static Map<String, Integer> count(List<RegisteredInstance> instances,
            Function<RegisteredInstance, @Nullable String> value) {
        Map<String, Integer> counts = new TreeMap<>();
        for (RegisteredInstance instance : instances) {
            String one = value.apply(instance);
            if (one != null) {
                counts.merge(one, 1, Integer::sum);
            }
        }
        return counts;
    }

    private static @Nullable Instant changedAt(RegisteredService service) {
        RegisteredService.DefinedService defined = service.defined();
        return Stream.concat(defined == null ? Stream.of() : Stream.of(defined.definedAt()),
                service.instances().stream()
                        .flatMap(instance -> Stream.of(instance.statusSince(), instance.registeredAt())))
                .max(Comparator.naturalOrder()).orElse(null);
    }

    private static String words(ServiceKey key, @Nullable String original, @Nullable String owner,
            Map<String, Integer> versions) {
        return (key.name().value() + '\n' + (original == null ? "" : original + '\n') + (owner == null ? "" : owner)
                + '\n' + String.join("\n", versions.keySet()))
                .toLowerCase(Locale.ROOT);
    }
}
