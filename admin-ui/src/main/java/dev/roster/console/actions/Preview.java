package dev.roster.console.actions;

import dev.roster.api.registry.BulkResult;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOverride;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.console.gateway.Api;
import dev.roster.console.services.InstanceRow;
import dev.roster.console.services.PublishedRules;
import dev.roster.console.services.Traffic;
import dev.roster.routing.RoutingRules;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * What a decision would change.
 *
 * @param chosen the instances that it is about
 * @param changes those that it changes, by id, with what becomes of them; a null removes them
 * @param before how the traffic is shared now
 * @param after how it would be
 */
record Preview(List<Instance> chosen, Map<String, BulkResult.Change> changes, Traffic before, Traffic after) {
    private static final int MAX_ROWS = 100;

    /** Just above a third of the traffic, which adds half to the load of the others. */
    private static final double LARGE_SHARE = 0.334;

    static Preview of(ServiceInstances service, List<Instance> chosen, BulkResult result, Api api) {
        double threshold = service.protection().threshold();
        Map<String, BulkResult.Change> changes = new LinkedHashMap<>();
        result.changes().forEach(change -> changes.put(change.before().id(), change));
        List<Instance> then = new ArrayList<>();
        for (Instance instance : service.instances()) {
            BulkResult.Change change = changes.get(instance.id());
            Instance after = change == null ? instance : change.after();
            if (after != null) {
                then.add(after);
            }
        }
        RoutingRules rules = PublishedRules.of(service.namespace(), service.service(), api);
        return new Preview(chosen, changes,
                Traffic.of(service.instances(), threshold).routed(service, service.instances(), rules),
                Traffic.of(then, threshold).routed(service, then, rules));
    }

    /** What callers notice, from bad to good. Its texts are {@code act.verdict.<name>}. */
    enum Verdict {
        SAME, NOBODY, GUARDED, ZONE, MUCH, IDLE, MORE, SHIFT, LESS;

        /** Whether somebody should think twice. */
        public boolean isHard() {
            return this == NOBODY || this == GUARDED || this == ZONE || this == MUCH;
        }
    }

    public Verdict verdict() {
        if (changes.isEmpty()) {
            return Verdict.SAME;
        }
        if (after.taking() == 0 && before.taking() > 0) {
            return Verdict.NOBODY;
        }
        if (after.guarded() && !before.guarded()) {
            return Verdict.GUARDED;
        }
        if (after.shares().equals(before.shares())) {
            return Verdict.IDLE;
        }
        if (!lostZones().isEmpty()) {
            return Verdict.ZONE;
        }
        if (after.taking() > before.taking()) {
            return Verdict.MORE;
        }
        if (after.taking() == before.taking()) {
            return Verdict.SHIFT;
        }
        double moved = before.shares().keySet().stream().filter(id -> after.share(id) == 0).mapToDouble(before::share)
                .sum();
        return moved > LARGE_SHARE ? Verdict.MUCH : Verdict.LESS;
    }

    /** Zones in which no instance would take traffic any more. */
    public List<String> lostZones() {
        TreeSet<String> lost = new TreeSet<>(before.zones());
        lost.removeAll(after.zones());
        return List.copyOf(lost);
    }

    /** How many instances it changes. */
    public int count() {
        return changes.size();
    }

    /** How many instances are so already. */
    public int already() {
        return chosen.size() - changes.size();
    }

    /** How many of those that it changes register again by themselves when they are removed. */
    public long returning() {
        return changes.values().stream().filter(change -> change.before().ttl() != null).count();
    }

    /** The host on which all of them are, null if there are several. */
    public @Nullable String host() {
        List<String> hosts = chosen.stream().map(Instance::host).distinct().limit(2).toList();
        return hosts.size() == 1 ? hosts.getFirst() : null;
    }

    /** All chosen ids, as forms carry them: another weight may change those that this one leaves alone. */
    public String ids() {
        return String.join(" ", chosen.stream().map(Instance::id).toList());
    }

    /** A link cannot carry all ids of a large choice. */
    public boolean isLinkable() {
        return ids().length() < 4000;
    }

    /** The last decision that is to be seen here. */
    public String seen() {
        return decisions().map(InstanceOverride::at).max(Comparator.naturalOrder()).orElse(Instant.EPOCH).toString();
    }

    /** The last decision that somebody else made since {@code seen}, null if there is none. */
    @Nullable
    InstanceOverride since(Instant seen, String reader) {
        return decisions().filter(word -> word.at().isAfter(seen) && !word.by().equals(reader))
                .max(Comparator.comparing(InstanceOverride::at)).orElse(null);
    }

    private Stream<InstanceOverride> decisions() {
        return chosen.stream().<InstanceOverride>mapMulti((instance, out) -> {
            if (instance.override() != null) {
                out.accept(instance.override());
            }
        });
    }

    /**
     * An instance before and after.
     *
     * @param after null when it is removed
     * @param changes whether anything changes
     */
    record Row(InstanceRow before, @Nullable InstanceRow after, boolean changes, double share, double shareAfter) {}

    /** The first rows of the table. */
    public List<Row> rows() {
        return chosen.stream().limit(MAX_ROWS).map(instance -> {
            BulkResult.Change change = changes.get(instance.id());
            Instance then = change == null ? instance : change.after();
            return new Row(new InstanceRow(instance), then == null ? null : new InstanceRow(then), change != null,
                    before.share(instance.id()), after.share(instance.id()));
        }).toList();
    }

    /** How many rows the table leaves out. */
    public int more() {
        return Math.max(0, chosen.size() - MAX_ROWS);
    }
}
