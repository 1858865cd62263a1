package dev.roster.server.api.wire;

import dev.roster.api.registry.ConcernKind;
import dev.roster.api.registry.ServiceConcern;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceNeed;
import dev.roster.api.registry.SharedTrait;
import dev.roster.api.registry.TraitKind;
import dev.roster.api.registry.ValueCount;
import dev.roster.api.registry.ValueCounts;
import dev.roster.server.registry.health.HealthIssue;
import dev.roster.server.registry.health.ServiceHealth.Distribution;
import org.jspecify.annotations.Nullable;

/** Maps service health to API records. Enum constants have the same names on both sides. */
public final class HealthRecords {
    private HealthRecords() {}

    /**
     * Returns the health of a service.
     *
     * @param subscribers how many streams watch it
     */
    public static ServiceHealth service(dev.roster.server.registry.health.ServiceHealth service, int subscribers) {
        return new ServiceHealth(service.key().name().value(), need(service.need()), concern(service.concern()),
                service.instances(), service.healthy(), counts(service.versions()), counts(service.zones()),
                subscribers, service.changedAt(), service.owner(), service.originalName());
    }

    /** Returns the health issue of a service, null if it has none. */
    public static @Nullable ServiceConcern concern(@Nullable HealthIssue concern) {
        if (concern == null) {
            return null;
        }
        // A flag instead of another constant, which released clients could not read.
        boolean lost = concern.kind() == HealthIssue.Kind.LOST;
        boolean empty = lost || concern.kind() == HealthIssue.Kind.MISSING;
        return new ServiceConcern(empty ? ConcernKind.NO_INSTANCE : ConcernKind.valueOf(concern.kind().name()),
                concern.instances(), concern.total(),
                concern.check(), concern.detail(), concern.by(), concern.since(),
                concern.shared().stream().map(trait -> new SharedTrait(
                        TraitKind.valueOf(trait.kind().name()), trait.value())).toList(),
                concern.text(), lost ? Boolean.TRUE : null, concern.callers().isEmpty() ? null : concern.callers(),
                concern.crashed() ? Boolean.TRUE : null);
    }

    /** Returns whether a service needs attention. */
    public static ServiceNeed need(HealthIssue.Need need) {
        return ServiceNeed.valueOf(need.name());
    }

    /** Returns the distribution of a value over instances. */
    public static ValueCounts counts(Distribution distribution) {
        return new ValueCounts(distribution.values(),
                distribution.most().stream().map(part -> new ValueCount(part.value(), part.instances())).toList());
    }
}
