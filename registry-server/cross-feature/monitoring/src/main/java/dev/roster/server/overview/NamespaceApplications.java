package dev.roster.server.overview;

import dev.roster.api.overview.ApplicationListing;
import dev.roster.api.overview.ApplicationStatus;
import dev.roster.server.argument.NamespaceName;
import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.delivery.ItemAdoptions;
import dev.roster.server.registry.health.HealthIssue;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.rollout.analysis.ErrorRate;
import dev.roster.server.rollout.analysis.RequestHistory;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.Application;
import dev.roster.server.security.ApplicationItems;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Function;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The applications of a namespace, from what one caller may read: services, application identities, and the items that
 * belong to none of them and are not shared by all. Not thread-safe.
 */
public final class NamespaceApplications {
    private static final int MAX_ITEMS = 20;
    private static final int MAX_NAMESPACES = 20;

    /** The worst first. */
    enum Health {
        FAILING, DOWN, WARNING, UP, NONE
    }

    private static final class Parts {
        @Nullable
        ServiceHealth service;
        final List<String> items = new ArrayList<>(1);
        Health health = Health.NONE;
        int pending;
    }

    private final NamespaceName namespace;
    private final NamespaceSummary summary;
    private final Function<ServiceKey, Optional<Double>> errorPercent;
    private final Map<String, Parts> byName;

    NamespaceApplications(ReadView view, Caller caller, NamespaceName namespace, NamespaceSummary summary,
            RequestHistory requests) {
        this.namespace = namespace;
        this.summary = summary;
        this.byName = HashMap.newHashMap(summary.services().size());
        this.errorPercent = service -> requests.rate(service).filter(_ -> caller.may(Role.READER, service.place()))
                .map(ErrorRate::percent);
        summary.services().stream().filter(one -> !one.key().isLanes()).forEach(this::add);
        Application.names(view, namespace).stream()
                .filter(name -> caller.may(Role.READER, AccessScope.of(AccessScope.Kind.SERVICES, namespace, name)))
                .forEach(this::parts);
        summary.failing().forEach(one -> lower(one.service().name().value(), Health.FAILING));
        // In the order of their names, orders comes before its profile orders-eu.
        boolean readsAll = caller.may(Role.READER, AccessScope.of(namespace));
        for (String item : new ConfigView(view).itemNames(namespace, ItemAdoptions.MAX_ITEMS)) {
            if (readsAll || caller.may(Role.READER, AccessScope.of(AccessScope.Kind.ITEMS, namespace, item))) {
                Optional.ofNullable(byName.get(item)).or(() -> ownerOf(new ItemName(item)).map(this::parts))
                        .ifPresent(parts -> parts.items.add(item));
            }
        }
        addFindings();
        summary.waitingChangeSets().forEach(set -> ownersOf(set).forEach(name -> parts(name).pending++));
        summary.grayReleases().forEach(one -> ownerOf(one.item().name()).ifPresent(name -> parts(name).pending++));
        summary.canaries().forEach(one -> parts(one.service().name().value()).pending++);
    }

    private void add(ServiceHealth service) {
        Parts parts = parts(service.key().name().value());
        parts.service = service;
        if (service.need() == HealthIssue.Need.ATTENTION) {
            parts.health = service.isDown() ? Health.DOWN : Health.WARNING;
        } else if (service.healthy() > 0) {
            parts.health = Health.UP;
        }
    }

    private void addFindings() {
        Stream.of(
                Stream.concat(summary.failedItems().stream(), summary.untriedItems().stream())
                        .flatMap(one -> ownerOf(one.item().name()).stream()),
                summary.failedChangeSets().stream().flatMap(this::ownersOf),
                summary.references().stream().flatMap(one -> ownerOf(new ItemName(one.item())).stream()),
                summary.tokens().stream().map(one -> one.application()),
                summary.regressions().stream().filter(one -> !one.atStart()).map(one -> one.service().value()),
                summary.rollbacks().stream()
                        .flatMap(one -> NamespaceSummary.isCanary(one)
                                ? Stream.of(one.name())
                                : ownerOf(new ItemName(one.name())).stream()))
                .flatMap(names -> names).forEach(name -> lower(name, Health.WARNING));
    }

    private Parts parts(String name) {
        return byName.computeIfAbsent(name, _ -> new Parts());
    }

    private void lower(String name, Health health) {
        Parts parts = parts(name);
        parts.health = health.compareTo(parts.health) < 0 ? health : parts.health;
    }

    private Optional<String> ownerOf(ItemName item) {
        return ApplicationItems
                .applicationOf(item.value(), name -> name.equals(ApplicationItems.SHARED) || byName.containsKey(name))
                .or(() -> Optional.of(ApplicationItems.stem(item.value())))
                .filter(name -> !name.equals(ApplicationItems.SHARED) && ServiceName.isValid(name));
    }

    private Stream<String> ownersOf(ChangeSet set) {
        return set.items().stream().flatMap(item -> ownerOf(item).stream()).distinct();
    }

    /** Returns the findings and pending changes of one application. */
    public NamespaceSummary summaryOf(String name) {
        return summary.part(name::equals, item -> ownerOf(item).filter(name::equals).isPresent(),
                set -> ownersOf(set).anyMatch(name::equals), _ -> false, List.of());
    }

    public Optional<ApplicationStatus> statusOf(String name) {
        return Optional.ofNullable(byName.get(name)).map(parts -> {
            Optional<ServiceHealth> service = Optional.ofNullable(parts.service);
            return new ApplicationStatus(name, service.map(ServiceHealth::originalName).orElse(null), namespace.value(),
                    parts.health.name().toLowerCase(Locale.ROOT), service.map(ServiceHealth::instances).orElse(0),
                    service.map(ServiceHealth::healthy).orElse(0),
                    service.stream().flatMap(one -> one.versions().most().stream())
                            .map(ServiceHealth.Distribution.Part::value).toList(),
                    errorPercent.apply(new ServiceKey(namespace, new ServiceName(name)))
                            .filter(_ -> parts.health == Health.FAILING
                                    || service.filter(one -> one.healthy() == 0).isEmpty())
                            .orElse(null),
                    parts.pending,
                    parts.items.stream().limit(MAX_ITEMS).toList());
        });
    }

    /**
     * Returns a page of the applications of many namespaces, the worst first and then by name.
     *
     * @param contains text that their names or original names must contain, in lower case
     */
    public static ApplicationListing list(List<NamespaceApplications> all, String contains, int offset, int limit) {
        Map<String, Health> worst = new HashMap<>();
        BinaryOperator<Health> worse = BinaryOperator.minBy(Comparator.naturalOrder());
        all.forEach(one -> one.byName.forEach((name, parts) -> {
            if (contains.isEmpty() || name.toLowerCase(Locale.ROOT).contains(contains)
                    || Optional.ofNullable(parts.service)
                            .map(ServiceHealth::originalName)
                            .filter(other -> other.toLowerCase(Locale.ROOT).contains(contains)).isPresent()) {
                worst.merge(name, parts.health, worse);
            }
        }));
        int first = offset < worst.size() ? offset : Math.max(0, worst.size() - 1) / limit * limit;
        return new ApplicationListing(worst.size(), first, worst.entrySet().stream()
                .sorted(Map.Entry.<String, Health>comparingByValue().thenComparing(Map.Entry.comparingByKey()))
                .skip(first).limit(limit)
                .map(Map.Entry::getKey)
                .flatMap(name -> all.stream().filter(one -> one.byName.containsKey(name))
                        .sorted(Comparator.comparing(one -> one.parts(name).health))
                        .limit(MAX_NAMESPACES).flatMap(one -> one.statusOf(name).stream()))
                .toList());
    }
}
