package dev.roster.console.services;

import dev.roster.api.config.ClientState;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.config.ItemProperties;
import dev.roster.api.config.ItemProperty;
import dev.roster.api.config.PropertyReport;
import dev.roster.api.overview.ApplicationStatus;
import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.security.Permission;
import dev.roster.client.ApiCall;
import dev.roster.console.delivery.States;
import dev.roster.console.gateway.Api;
import dev.roster.console.gateway.RefusedException;
import dev.roster.console.session.Rights;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The references in an item of an application, and which of its instances have their values.
 *
 * @param instances the most urgent first
 * @param complete false if other members have clients that are not listed
 */
public record ReferenceAdoption(String item, List<ReferenceStatus> references,
        Map<Standing, List<ItemClient>> instances, boolean complete) {
    private static final int MAX_ITEMS = 10;
    private static final int MAX_PROPERTIES = 500;

    /** Its message is {@code app.secrets.<name>}. */
    public enum Standing {
        OLDER, NEEDS_RESTART, NOT_REPORTED, UNCONFIRMED, CURRENT;

        static Standing of(ItemClient client, long version, boolean rotated, Set<String> plain) {
            ClientState state = stateWithout(plain, client);
            if (Objects.equals(client.olderSecrets(), true)) {
                return OLDER;
            }
            if (state == ClientState.NEEDS_RESTART) {
                return NEEDS_RESTART;
            }
            if (rotated && client.olderSecrets() == null) {
                return NOT_REPORTED;
            }
            return client.appliedVersion() >= version
                    && (state == ClientState.IN_EFFECT || state == ClientState.NOT_USED) ? CURRENT : UNCONFIRMED;
        }

        private static ClientState stateWithout(Set<String> plain, ItemClient client) {
            List<PropertyReport> reports = client.properties();
            if (!isInDoubt(client) || reports == null || !Objects.equals(client.propertyCount(), reports.size())) {
                return States.state(client);
            }
            return reports.stream().filter(one -> !plain.contains(one.name()))
                    .map(one -> ClientState.valueOf(one.state().name()))
                    .min(Comparator.naturalOrder()).orElse(ClientState.IN_EFFECT);
        }

        /** Returns the class of its mark. */
        public String style() {
            return switch (this) {
                case OLDER, NEEDS_RESTART -> "warning";
                case NOT_REPORTED, UNCONFIRMED -> "starting";
                case CURRENT -> "up";
            };
        }
    }

    /** Returns those of an application's own and imported items that have references. */
    public static List<ReferenceAdoption> of(ApplicationStatus application, Rights rights, Api api) {
        String ns = application.namespace();
        Map<String, List<ReferenceStatus>> byItem = references(ns, rights, api).stream()
                .collect(Collectors.groupingBy(ReferenceStatus::item));
        if (byItem.isEmpty()) {
            return List.of();
        }
        return Stream.of(application.items(), List.of("application"), imports(ns, application.name(), rights, api))
                .flatMap(List::stream).distinct().filter(byItem::containsKey).limit(MAX_ITEMS)
                .flatMap(item -> ServiceItems.clients(ns, item, application.name(), api).stream())
                .map(clients -> group(application.name(), byItem.getOrDefault(clients.name(), List.of()), clients,
                        plainProperties(ns, clients, api)))
                .toList();
    }

    private static ReferenceAdoption group(String application, List<ReferenceStatus> references, ItemClients clients,
            Set<String> plain) {
        boolean rotated = references.stream().anyMatch(one -> one.revision() > 0);
        return new ReferenceAdoption(clients.name(), references,
                ServiceItems.byId(application, clients).values().stream().sorted(Comparator.comparing(States::id))
                        .collect(Collectors.groupingBy(one -> Standing.of(one, clients.version(), rotated, plain),
                                TreeMap::new, Collectors.toList())),
                clients.complete());
    }

    private static boolean isInDoubt(ItemClient client) {
        return Set.of(ClientState.NEEDS_RESTART, ClientState.OVERRIDDEN, ClientState.UNKNOWN)
                .contains(States.state(client));
    }

    /** Returns the properties that are known to hold no reference or placeholder, so that their states say nothing of a secret. */
    private static Set<String> plainProperties(String ns, ItemClients clients, Api api) {
        if (clients.named().stream().noneMatch(ReferenceAdoption::isInDoubt)) {
            return Set.of();
        }
        try {
            ItemProperties page = api
                    .ask(ApiCall.get("/namespaces/{namespace}/configs/{item}/properties", ns, clients.name())
                            .query("limit", MAX_PROPERTIES), ItemProperties.class);
            Set<String> names = page.properties().stream().map(ItemProperty::name)
                    .collect(Collectors.toCollection(HashSet::new));
            page.properties().stream().filter(one -> String.valueOf(one.value()).contains("{")).map(ItemProperty::name)
                    .forEach(names::remove);
            // A later page may have the same name in another document.
            return page.total() > MAX_PROPERTIES ? Set.of() : names;
        } catch (RefusedException e) {
            // As for a format without properties. Then all states count.
            return Set.of();
        }
    }

    private static List<ReferenceStatus> references(String ns, Rights rights, Api api) {
        return rights.maySome(Permission.READ_ITEMS, ns)
                ? api.all(ApiCall.get("/namespaces/{namespace}/secret-references", ns), ReferenceStatus.class).toList()
                : List.of();
    }

    /** Returns what one instance imports from its own namespace. */
    private static List<String> imports(String ns, String service, Rights rights, Api api) {
        if (!rights.may(Permission.READ_SERVICES, ns, service)) {
            return List.of();
        }
        return Services.find(ns, service, api).flatMap(found -> found.instances().stream().findFirst())
                .map(instance -> Services.report(ns, service, instance.id(), api).imports()).stream()
                .flatMap(imports -> imports.items().stream()).filter(item -> item.startsWith(ns + "/"))
                .map(item -> item.substring(ns.length() + 1)).toList();
    }
}
