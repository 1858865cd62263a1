package dev.roster.console.actions;

import dev.roster.api.registry.BulkResult;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceHealth;
import dev.roster.console.gateway.Api;
import dev.roster.console.services.Services;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * What the beginning or the end of a maintenance would do.
 *
 * @param namespace where
 * @param instances how many instances it changes
 * @param effects on each service, first those that are left with the fewest healthy instances
 */
record HostPreview(String namespace, int instances, List<Effect> effects) {
    private static final int MAX_ROWS = 100;
    private static final int MAX_IDS = 5;

    /**
     * What becomes of a service.
     *
     * @param ids the first of its instances on the hosts
     * @param before how many of all its instances are healthy now
     * @param after how many would be
     * @param lastResort whether callers get one of those on the hosts although it is not healthy
     */
    record Effect(String service, String ids, int before, int after, boolean lastResort) {
        public boolean isEmptied() {
            return after == 0 && (before > 0 || lastResort);
        }
    }

    static HostPreview of(String ns, List<BulkResult.Change> changes, Api api) {
        Map<String, List<BulkResult.Change>> byService = changes.stream()
                .collect(Collectors.groupingBy(change -> change.before().service()));
        return new HostPreview(ns, changes.size(),
                Services.health(ns, List.copyOf(byService.keySet()), api).values().stream()
                        .map(health -> effect(health, byService.getOrDefault(health.name(), List.of())))
                        .sorted(Comparator.comparingInt(Effect::after).thenComparing(Effect::service)).toList());
    }

    /** How many services would lose their last healthy instance. */
    public long emptied() {
        return effects.stream().filter(Effect::isEmptied).count();
    }

    public List<Effect> rows() {
        return effects.stream().limit(MAX_ROWS).toList();
    }

    private static Effect effect(ServiceHealth health, List<BulkResult.Change> changes) {
        int gain = changes.stream().mapToInt(change -> healthy(change.after()) - healthy(change.before())).sum();
        String ids = changes.stream().limit(MAX_IDS).map(change -> change.before().id())
                .collect(Collectors.joining(", ", "", changes.size() > MAX_IDS ? ", …" : ""));
        return new Effect(health.name(), ids, health.healthy(), Math.max(0, health.healthy() + gain),
                changes.stream().anyMatch(change -> change.before().lastResort() != null));
    }

    private static int healthy(@Nullable Instance instance) {
        return instance != null && instance.status().isHealthy() ? 1 : 0;
    }
}
