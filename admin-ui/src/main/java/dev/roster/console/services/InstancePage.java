package dev.roster.console.services;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ValueCount;
import dev.roster.api.registry.ValueCounts;
import dev.roster.routing.InstanceLabels;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A part of a service's instances, those that need somebody first. The API gives all of them at once; a page shows some.
 *
 * @param query what the filter says
 * @param matching how many instances it chooses
 * @param number 1-based number of this part
 * @param parts how many parts there are, at least 1
 * @param setByHand whether an operator has said something of one that it chooses
 */
record InstancePage(Query query, int matching, int number, int parts, List<InstanceRow> rows, List<Facet> facets,
        boolean setByHand) {
    private static final int PAGE_SIZE = 100;
    /** Ids of this length in all fit into an address of 8 KB, even if every character is escaped. */
    private static final int MAX_ID_CHARACTERS = 2000;
    /** Shorter ids first, so that {@code orders-9} stands before {@code orders-10}. */
    private static final Comparator<InstanceRow> ORDER = Comparator.comparingInt(InstanceRow::rank)
            .thenComparingInt(row -> row.instance().id().length()).thenComparing(row -> row.instance().id());

    static InstancePage of(List<Instance> all, InstanceFilter filter, int wanted) {
        List<Instance> found = all.stream().filter(new InstanceFilter(filter.q(), null, null, null)::shows).toList();
        InstanceFilter rest = filter.without("q");
        List<InstanceRow> matching = found.stream().filter(rest::shows).map(InstanceRow::new).sorted(ORDER).toList();
        int parts = Math.max(1, Math.ceilDiv(matching.size(), PAGE_SIZE));
        int number = Math.clamp(wanted, 1, parts);
        Query query = filter.query();
        List<Facet> facets = new ArrayList<>();
        facets.add(statuses(found.stream().filter(rest.without("show")::shows).toList(), query));
        Facet.of("service.version", query, "version",
                count(found, rest.without("version"), one -> InstanceLabels.of(one).version()),
                matching.size()).ifPresent(facets::add);
        Facet.of("service.zone", query, "zone", count(found, rest.without("zone"), Instance::zone), matching.size())
                .ifPresent(facets::add);
        return new InstancePage(query, matching.size(), number, parts,
                matching.stream().skip((number - 1L) * PAGE_SIZE).limit(PAGE_SIZE).toList(), facets,
                matching.stream().anyMatch(row -> row.instance().override() != null));
    }

    /** The address of another part, but for its number. */
    public String link() {
        return query.link() + (query.values().isEmpty() ? "page=" : "&page=");
    }

    /** Whether the ticked ids may be too long for an address. */
    public boolean needsPost() {
        return rows.stream().mapToInt(row -> row.instance().id().length()).sum() > MAX_ID_CHARACTERS;
    }

    private static Facet statuses(List<Instance> instances, Query query) {
        List<Facet.Option> options = new ArrayList<>();
        options.add(Facet.Option.of(query, "show", "services.all", "", instances.size()));
        options.add(Facet.Option.of(query, "show", "services.need.ATTENTION", InstanceFilter.ATTENTION,
                instances.stream().map(InstanceRow::new).filter(InstanceRow::needsAttention).count()));
        for (InstanceStatus status : List.of(InstanceStatus.values()).reversed()) {
            options.add(Facet.Option.of(query, "show", "act.status." + status, InstanceFilter.label(status),
                    instances.stream().filter(instance -> instance.status() == status).count()));
        }
        options.removeIf(option -> option.count() == 0 && !option.current());
        return new Facet("services.status", options, 0);
    }

    private static ValueCounts count(List<Instance> instances, InstanceFilter filter,
            Function<Instance, @Nullable String> trait) {
        Map<String, Integer> counts = new TreeMap<>();
        for (Instance instance : instances) {
            String value = trait.apply(instance);
            if (value != null && filter.shows(instance)) {
                counts.merge(value, 1, Integer::sum);
            }
        }
        return new ValueCounts(counts.size(), counts.entrySet().stream()
                .map(entry -> new ValueCount(entry.getKey(), entry.getValue()))
                .sorted(Comparator.comparingInt(ValueCount::count).reversed()).toList());
    }
}
