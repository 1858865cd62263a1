package dev.roster.console.services;

import dev.roster.api.config.ConfigItem;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.internal.routing.RoutingDocument;
import dev.roster.routing.RoutingRules;

/** Reads the routing item of a service, which every reader of the service may. */
public final class PublishedRules {

    private PublishedRules() {}

    /** Returns the rules; none if there is no valid item. */
    public static RoutingRules of(String ns, String service, Api api) {
        try {
            ConfigItem item = api.ask(
                    ApiCall.get("/namespaces/{namespace}/configs/{item}", ns, RoutingRules.itemName(service))
                            .query("secrets", "masked"),
                    ConfigItem.class);
            return RoutingDocument.of(item.format(), item.content()).map(RoutingDocument::rules)
                    .orElse(RoutingRules.NONE);
        } catch (RefusedException e) {
            // Lanes and services with very long names cannot have such an item.
            if (e.status() == 400 || e.status() == 403 || e.status() == 404) {
                return RoutingRules.NONE;
            }
            throw e;
        }
    }
}
