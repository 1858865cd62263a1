package dev.roster.console.services;

import dev.roster.api.config.AdoptionOverview;
import dev.roster.api.config.AdoptionSummary;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.registry.Instance;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of a service, as far as the user may see it.
 *
 * @param items the item with the name of the service, then those that may be of its profiles
 * @param own the item with the name of the service, null if there is none
 * @param clients who follows that item, by name; an application gives the id of its instance as that name
 */
record ServiceItems(List<AdoptionSummary> items, @Nullable AdoptionSummary own, Map<String, ItemClient> clients) {
    private static final int MAX_ITEMS = 6;
    private static final int MAX_ASKED = 1000;

    static ServiceItems of(String ns, String service, Api api) {
        List<AdoptionSummary> items = api
                .ask(ApiCall.get("/namespaces/{namespace}/config-adoption", ns).query("contains", service)
                        .query("order", "name").query("limit", MAX_ASKED), AdoptionOverview.class)
                .items().stream().filter(item -> item.name().equals(service) || item.name().startsWith(service + "-"))
                .limit(MAX_ITEMS).toList();
        AdoptionSummary own = items.stream().filter(item -> item.name().equals(service)).findFirst().orElse(null);
        Map<String, ItemClient> clients = new HashMap<>();
        if (own != null && own.clients() > 0) {
            api.find(
                    ApiCall.get("/namespaces/{namespace}/configs/{item}/clients", ns, service).query("limit",
                            MAX_ASKED),
                    ItemClients.class, "config-not-found")
                    .ifPresent(found -> found.named().forEach(client -> clients.put(client.client(), client)));
        }
        return new ServiceItems(items, own, clients);
    }

    /** The version that all instances that need attention run, and no other; null unless that is known of every instance. */
    public @Nullable Long sharedVersion(List<Instance> instances) {
        Set<Long> failing = new HashSet<>();
        Set<Long> others = new HashSet<>();
        for (Instance instance : instances) {
            ItemClient client = clients.get(instance.id());
            if (client == null) {
                return null;
            }
            (new InstanceRow(instance).needsAttention() ? failing : others).add(client.appliedVersion());
        }
        return failing.size() == 1 && !failing.contains(0L) && !others.isEmpty() && !others.containsAll(failing)
                ? failing.iterator().next()
                : null;
    }
}
