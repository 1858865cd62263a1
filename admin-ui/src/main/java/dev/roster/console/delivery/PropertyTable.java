package dev.roster.console.delivery;

import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.config.PropertyState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The property states of an item, with the clients that report each.
 *
 * @param rows the most urgent first
 * @param complete false if clients, their properties or rows are left out
 */
public record PropertyTable(List<Row> rows, boolean complete) {
    private static final int MAX_ROWS = 100;
    private static final int MAX_NAMED = 3;

    /**
     * What clients report about a property.
     *
     * @param version the version that they use, or have rejected
     */
    public record Finding(String name, PropertyState state, @Nullable String detail, long version) {}

    /**
     * A finding and its clients.
     *
     * @param named the first of them
     * @param unnamed how many others there are
     */
    public record Row(Finding finding, List<ItemClient> named, int unnamed) {}

    /** Collects what is reported of some versions. What is in effect in another version says nothing about these. */
    public static PropertyTable of(ItemClients clients, Set<Long> versions) {
        Map<Finding, List<ItemClient>> findings = new LinkedHashMap<>();
        boolean complete = clients.complete();
        for (ItemClient client : clients.named()) {
            List<PropertyReport> properties = Objects.requireNonNullElse(client.properties(), List.of());
            complete &= properties.size() >= Objects.requireNonNullElse(client.propertyCount(), 0);
            for (PropertyReport one : properties) {
                long version = one.state() == PropertyState.REJECTED
                        ? client.fetchedVersion()
                        : client.appliedVersion();
                if (versions.contains(version)) {
                    findings.computeIfAbsent(new Finding(one.name(), one.state(), one.detail(), version),
                            _ -> new ArrayList<>()).add(client);
                }
            }
        }
        return new PropertyTable(findings.entrySet().stream()
                .sorted(Map.Entry.comparingByKey(Comparator.comparing(Finding::state).thenComparing(Finding::name)))
                .limit(MAX_ROWS)
                .map(one -> new Row(one.getKey(), one.getValue().stream().limit(MAX_NAMED).toList(),
                        Math.max(0, one.getValue().size() - MAX_NAMED)))
                .toList(), complete && findings.size() <= MAX_ROWS);
    }
}
