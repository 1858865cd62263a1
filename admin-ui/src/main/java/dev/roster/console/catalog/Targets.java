package dev.roster.console.catalog;

import dev.roster.api.config.ConfigSummary;
import dev.roster.api.config.ItemClient;
import dev.roster.client.flags.FlagSet;
import dev.roster.console.layout.Environments;
import dev.roster.routing.RoutingRules;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

/** Finds out which applications there are and with which profiles they run, so that nobody has to type that. */
final class Targets {
    /** Most that are offered as a row of links. */
    private static final int MAX_CHOICES = 8;

    private Targets() {}

    /** Those that read an item, the most frequent first. If no client says, the one that its name suggests. */
    static List<Target> ofItem(Catalog catalog, String item, List<ItemClient> clients) {
        List<Target> reported = reported(clients);
        return reported.isEmpty() ? List.of(suggestedBy(item, catalog::has)) : reported;
    }

    /** The ways in which clients run an application, the most frequent first. Empty if none reports. */
    static List<Target> ofApplication(Catalog catalog, String application) {
        for (String item : List.of(application, Target.SHARED)) {
            List<ItemClient> clients = Catalog.ifVisible(() -> catalog.clients(item, application, null).named())
                    .orElse(List.of()).stream().filter(client -> application.equals(client.application())).toList();
            if (!clients.isEmpty()) {
                return reported(clients);
            }
        }
        return List.of();
    }

    /** What was typed; without profiles, the first of those that are running. */
    static Target choose(String application, String profiles, List<Target> running) {
        return profiles.isBlank() && !running.isEmpty() ? running.getFirst() : Target.parse(application, profiles);
    }

    /** The applications that the names of the first {@value Catalog#MAX_LISTED} items suggest. */
    static List<String> applications(Catalog catalog) {
        List<String> items = catalog.api()
                .list(catalog.get("/configs").query("limit", Catalog.MAX_LISTED), ConfigSummary.class)
                .items().stream().map(ConfigSummary::name).toList();
        Set<String> names = Set.copyOf(items);
        return items.stream()
                .map(item -> item.startsWith(FlagSet.ITEM_PREFIX)
                        ? item.substring(FlagSet.ITEM_PREFIX.length())
                        : RoutingRules.serviceOf(item)
                                .orElseGet(() -> suggestedBy(item, names::contains).application()))
                .filter(name -> !name.equals(Target.SHARED)).distinct().toList();
    }

    private static List<Target> reported(List<ItemClient> clients) {
        Map<Target, Integer> counts = new HashMap<>();
        for (ItemClient client : clients) {
            String application = client.application();
            List<String> profiles = client.profiles();
            if (application != null && profiles != null) {
                counts.merge(new Target(application, profiles), 1, Integer::sum);
            }
        }
        return counts.entrySet().stream()
                .sorted(Map.Entry.<Target, Integer>comparingByValue().reversed()
                        .thenComparing(one -> one.getKey().label()))
                .limit(MAX_CHOICES).map(Map.Entry::getKey).toList();
    }

    /**
     * {@code orders-api} may be an application or a profile of {@code orders}. It is taken for a profile only if its ending names a
     * stage, or has a shared item.
     */
    private static Target suggestedBy(String item, Predicate<String> exists) {
        int dash = item.lastIndexOf('-');
        String ending = item.substring(dash + 1);
        return dash > 0 && (Environments.isStage(ending) || exists.test(Target.SHARED + "-" + ending))
                ? Target.parse(item.substring(0, dash), ending)
                : new Target(item, List.of());
    }
}
