package dev.roster.server.overview;

import dev.roster.routing.RoutingRules;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ItemName;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.store.ReadView;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The items and services whose changes can reach an application. It is not limited by any caller's rights. */
public record ApplicationScope(Map<ItemKey, Relation> items, Map<ServiceKey, Relation> services) {
    /** Limit (Configuration): Profile items of one application in its timeline. */
    private static final int MAX_PROFILES = 200;

    /** How a change reaches the application. */
    public enum Relation {
        OWN, SHARED, DEPENDENCY
    }

    static ApplicationScope of(ReadView view, ServiceKey application, RequestHistory requests) {
        ApplicationScope scope = new ApplicationScope(new HashMap<>(), new HashMap<>());
        RequestHistory.Uses uses = requests.uses(application);
        scope.services.put(application, Relation.OWN);
        scope.add(itemsOf(view, application), Relation.OWN);
        // A caller reads the routing item of a service before its first call is counted.
        scope.add(uses.items().stream().filter(item -> RoutingRules.serviceOf(item.name().value()).isPresent()),
                Relation.DEPENDENCY);
        scope.add(uses.items().stream(), Relation.SHARED);
        scope.add(itemsOf(view, new ServiceKey(application.namespace(), new ServiceName(ApplicationItems.SHARED))),
                Relation.SHARED);
        for (ServiceKey called : uses.services()) {
            scope.services.put(called, Relation.DEPENDENCY);
            scope.add(Stream.concat(itemsOf(view, called), requests.uses(called).items().stream()),
                    Relation.DEPENDENCY);
        }
        return scope;
    }

    private void add(Stream<ItemKey> more, Relation relation) {
        more.forEach(item -> items.putIfAbsent(item, relation));
    }

    /** Includes the deleted ones, and names that may never have existed. */
    private static Stream<ItemKey> itemsOf(ReadView view, ServiceKey application) {
        NamespaceName namespace = application.namespace();
        String name = application.name().value();
        Predicate<ItemKey> own = item -> ApplicationItems.belongs(item.name().value(), name,
                other -> ApplicationItems.isApplication(view, namespace, other));
        ConfigView config = new ConfigView(view);
        return Stream.concat(
                Stream.of(name, ApplicationItems.FLAG_SET + name, RoutingRules.itemName(name)).filter(ItemName::isValid)
                        .map(item -> new ItemKey(namespace, new ItemName(item))),
                Stream.of(config.items(namespace, name + '-', null, own, MAX_PROFILES),
                        config.deletedItems(namespace, name + '-', null, own, MAX_PROFILES))
                        .flatMap(page -> page.items().stream()).map(ConfigView.ItemPage.Entry::item));
    }
}
