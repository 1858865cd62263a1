package dev.roster.server.config.effective;

import dev.roster.server.config.ItemName;
import dev.roster.server.config.delivery.ClientReport.ItemReport;
import dev.roster.server.config.delivery.DeliveryState;
import dev.roster.server.config.delivery.PropertyStates;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/**
 * A running instance of an application, as it reports itself.
 *
 * @param id its id in the registry, or else its client name
 * @param profiles sorted by name, since reports do not have their order
 * @param items its reports on the items of the application
 */
record RunningInstance(String id, List<String> profiles, Map<ItemName, ItemReport> items) {

    /** Returns whether it reports on properties, and none of its lists was cut. */
    boolean isComplete() {
        return items.values().stream().filter(item -> item.applied() > 0).map(ItemReport::properties)
                .allMatch(states -> states.worst() != DeliveryState.LOADED && states.listed().size() == states.total()
                        && states.total() < PropertyStates.MAX_PROPERTIES);
    }

    /** Returns why it has other values than a configuration. */
    String reason(EffectiveConfig expected, List<String> expectedProfiles, Collection<ItemName> concerned) {
        for (EffectiveConfig.Source source : expected.items()) {
            ItemReport report = items.get(source.item());
            long current = Objects.requireNonNullElse(source.version(), 0L);
            if (report != null && report.applied() != current && concerned.contains(source.item())) {
                if (!report.errors().isEmpty()) {
                    return "it rejected version " + report.fetched() + ": " + report.errors().getFirst().message();
                }
                return report.applied() > current
                        ? "it is in a gray release"
                        : "it has not applied version " + current + " of " + source.item();
            }
        }
        if (Set.copyOf(profiles).equals(Set.copyOf(expectedProfiles))) {
            return "it imports other items";
        }
        return profiles.isEmpty() ? "it has no profile" : "its profiles are " + String.join(", ", profiles);
    }
}
