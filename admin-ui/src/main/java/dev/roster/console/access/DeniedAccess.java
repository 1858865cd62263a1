package dev.roster.console.access;

import dev.roster.api.config.DeniedItems;
import dev.roster.api.registry.Instance;
import dev.roster.api.security.Application;
import dev.roster.api.security.Grant;
import dev.roster.api.security.Permission;
import dev.roster.api.security.Role;
import dev.roster.client.ApiCall;
import dev.roster.console.gateway.Api;
import dev.roster.console.session.Rights;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The configuration items that instances of a service report they may not read, and the grants that would help. Clients
 * write that report, so a grant is offered only to the application that has the service's name, only on items that
 * Spring loads for it, and only to an admin, who sees it in full.
 *
 * @param instances how many instances report a denial
 * @param holder the application as grants name it; null if there is none, or the user may not see applications
 * @param admin whether the user is an admin of the service's namespace
 */
public record DeniedAccess(int instances, List<Item> items, @Nullable String holder, boolean admin) {
    private static final int MAX_ITEMS = 20;
    private static final String SHARED = "application";

    /**
     * A denied item.
     *
     * @param granted whether the application is known to have the grant by now
     * @param offered whether the button gives the grant
     */
    public record Item(String namespace, String name, boolean granted, boolean offered) {

        static Item parse(String text, String ownNamespace) {
            int slash = text.indexOf('/');
            return new Item(slash < 0 ? ownNamespace : text.substring(0, slash), text.substring(slash + 1), false,
                    false);
        }

        /** Returns whether this is an application's own or shared item, and does not belong to another one. */
        boolean isLoadedBy(String ns, String application, List<Application> all) {
            String base = isBelow(application) ? application : SHARED;
            return namespace.equals(ns) && isBelow(base) && all.stream()
                    .filter(other -> !other.name().equals(application) && !other.name().equals(SHARED))
                    .noneMatch(other -> (other.name().length() > base.length() && isBelow(other.name()))
                            || other.profiles().stream().anyMatch(one -> name.equals(other.name() + "-" + one)));
        }

        private boolean isBelow(String base) {
            return name.equals(base) || name.startsWith(base + "-");
        }

        Grant grant() {
            return new Grant(Role.READER, Grant.Kind.ITEMS, name);
        }
    }

    /** Returns null if no instance reports a denial; the server is not asked then. */
    public static @Nullable DeniedAccess of(String ns, String service, List<Instance> instances, Rights rights,
            Api api) {
        List<List<String>> reports = instances.stream().map(instance -> DeniedItems.in(instance.metadata()))
                .filter(named -> !named.isEmpty()).toList();
        if (reports.isEmpty()) {
            return null;
        }
        boolean admin = rights.may(Permission.ADMINISTER, ns);
        List<Application> all = admin ? applications(api, ns) : List.of();
        String holder = all.stream().anyMatch(one -> one.name().equals(service))
                ? "application:" + ns + ":" + service
                : null;
        Map<String, Held> held = new HashMap<>();
        List<Item> items = reports.stream().flatMap(List::stream).sorted().map(text -> Item.parse(text, ns)).distinct()
                .limit(MAX_ITEMS).map(item -> {
                    if (holder == null || !rights.may(Permission.ADMINISTER, item.namespace())) {
                        return item;
                    }
                    Held present = held.computeIfAbsent(item.namespace(), where -> Held.find(api, where, holder));
                    boolean granted = present.with(item.grant()).equals(present.grants());
                    return new Item(item.namespace(), item.name(), granted,
                            !granted && item.isLoadedBy(ns, service, all));
                }).toList();
        return new DeniedAccess(reports.size(), items, holder, admin);
    }

    static List<Application> applications(Api api, String ns) {
        return api.all(ApiCall.get("/namespaces/{ns}/applications", ns), Application.class).toList();
    }

    /** Returns the items that the form grants; empty if there are none. */
    public String offer() {
        return items.stream().filter(Item::offered).map(item -> item.namespace() + "/" + item.name())
                .collect(Collectors.joining(","));
    }
}
