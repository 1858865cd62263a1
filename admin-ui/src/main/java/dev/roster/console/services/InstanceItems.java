package dev.roster.console.services;

import dev.roster.api.config.ClientState;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.PropertyState;
import dev.roster.api.registry.InstanceImports;
import dev.roster.api.security.Permission;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The configuration of one instance, as far as the user may see it.
 *
 * @param absent the items that it imports and that do not exist
 * @param omitted how many more items it imports
 * @param searched true if it has not reported its imports, so that only the likely items were searched for it
 * @param sampled true if that search may have missed it, since other members share only a sample of their clients
 */
record InstanceItems(List<Row> rows, List<String> absent, int omitted, boolean searched, boolean sampled) {

    /** The item that every application reads. */
    private static final String SHARED = "application";

    /**
     * An item of the instance.
     *
     * @param current the item's current version
     * @param client what the instance reports on it; null if that is not known, as when another member has the report
     *     and shares only a sample
     */
    record Row(String namespace, String name, long current, @Nullable ItemClient client) {}

    /** Looks up the items that an instance reports as imported. */
    static InstanceItems of(String ns, InstanceImports imports, Api api) {
        List<Row> rows = new ArrayList<>();
        List<String> absent = new ArrayList<>();
        for (String item : imports.items()) {
            String namespace = item.substring(0, item.indexOf('/'));
            String name = item.substring(namespace.length() + 1);
            ServiceItems.clients(namespace, name, imports.client(), api).ifPresentOrElse(
                    found -> rows.add(new Row(namespace, name, found.version(), found.named().stream()
                            .filter(client -> client.client().equals(imports.client())).findFirst().orElse(null))),
                    () -> absent.add(namespace.equals(ns) ? name : item));
        }
        return new InstanceItems(rows, absent, imports.omitted(), false, false);
    }

    /** Searches for an instance among the clients of its service's items and of the shared one. */
    static InstanceItems search(String ns, String service, String id, Rights rights, Api api) {
        Set<String> names = new LinkedHashSet<>();
        ServiceItems.items(ns, service, api).stream().filter(item -> item.clients() > 0)
                .forEach(item -> names.add(item.name()));
        if (rights.may(Permission.READ_ITEMS, ns, SHARED)) {
            names.add(SHARED);
        }
        List<Row> rows = new ArrayList<>();
        boolean sampled = false;
        for (ItemClients item : names.stream().flatMap(name -> ServiceItems.clients(ns, name, id, api).stream())
                .toList()) {
            ItemClient client = ServiceItems.byId(service, item).get(id);
            if (client != null) {
                rows.add(new Row(ns, item.name(), item.version(), client));
            }
            sampled |= client == null && !item.complete();
        }
        return new InstanceItems(rows, List.of(), 0, true, sampled);
    }

    /** Whether a changed property waits for a restart. */
    public boolean needsRestart() {
        return rows.stream().map(Row::client).anyMatch(client -> client != null
                && (client.state() == ClientState.NEEDS_RESTART || (client.properties() != null && client.properties()
                        .stream().anyMatch(property -> property.state() == PropertyState.NEEDS_RESTART))));
    }
}
