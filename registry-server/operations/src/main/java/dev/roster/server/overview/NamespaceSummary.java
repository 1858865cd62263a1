package dev.roster.server.overview;

import dev.roster.server.config.Emergencies.Unreviewed;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.delivery.ItemAdoption;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.coordination.OrderedClaims;
import dev.roster.server.registry.HealthIssue;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.ServiceHealth;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.security.TokenExpiries;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The status of a namespace, limited to what one caller may read.
 *
 * @param services all of them, the worst first
 * @param items all of them, by name
 * @param changeSets those that are neither published nor abandoned, newest first
 * @param approvals how many approvals end a review
 * @param grayReleases those that run or are paused
 * @param locks those that are held for long while others wait, the oldest first
 * @param emergencies versions that were published without review and wait for one
 * @param maintenance hosts in maintenance
 * @param regressions publications after which requests began to fail, the newest first
 * @param tokens those that are in use and about to expire, the next first
 */
public record NamespaceSummary(List<ServiceHealth> services, List<ItemAdoption> items, List<ChangeSet> changeSets,
        int approvals,
        List<GrayRelease> grayReleases, List<OrderedClaims> locks, List<Unreviewed> emergencies,
        List<HostMaintenance> maintenance, List<Regression> regressions, List<TokenExpiries.Expiry> tokens) {

    private static final Set<ChangeSet.Status> WAITING = Set.of(ChangeSet.Status.IN_REVIEW, ChangeSet.Status.APPROVED,
            ChangeSet.Status.SCHEDULED);

    /** Returns the services that need attention, the worst first. */
    public List<ServiceHealth> servicesInNeed() {
        return only(services, service -> service.need() == HealthIssue.Need.ATTENTION);
    }

    /** Returns the items that clients failed to apply, those with the most failures first. */
    public List<ItemAdoption> failedItems() {
        return items.stream().filter(item -> item.failed() > 0).sorted(Comparator.comparingInt(item -> -item.failed()))
                .toList();
    }

    /** Returns the other items with a property that is not known to be in effect, first the {@link #untriedItems}. */
    public List<ItemAdoption> ineffectiveItems() {
        return items.stream().filter(item -> item.failed() == 0 && item.states().notInEffect() > 0)
                .sorted(Comparator.comparingInt(item -> -item.states().notApplied())).toList();
    }

    /** Returns those for which a client waits for a restart, or overrides a property that the version changed. */
    public List<ItemAdoption> untriedItems() {
        return only(ineffectiveItems(), item -> item.states().notApplied() > 0);
    }

    /** Returns the change sets that were not published at their time. */
    public List<ChangeSet> failedChangeSets() {
        return only(changeSets, set -> set.failure() != null);
    }

    /** Returns the other pending change sets: in review, approved or scheduled. */
    public List<ChangeSet> waitingChangeSets() {
        return only(changeSets, set -> set.failure() == null && WAITING.contains(set.status()));
    }

    /** Returns the part that belongs to an owner. Hosts have no owner and are kept. */
    public NamespaceSummary of(String owner) {
        Map<ItemName, String> owners = itemOwners();
        return new NamespaceSummary(only(services, service -> owner.equals(service.owner())),
                only(items, item -> owner.equals(item.details().owner())),
                only(changeSets, set -> ownersOf(set, owners).anyMatch(owner::equals)), approvals,
                only(grayReleases, release -> owner.equals(owners.get(release.item().name()))),
                only(locks, lock -> owner.equals(lock.claims().getFirst().owner())),
                only(emergencies, version -> owner.equals(owners.get(version.item().name()))), maintenance,
                only(regressions, one -> owner.equals(owners.get(one.item().name()))),
                only(tokens, token -> ownerOf(token).filter(owner::equals).isPresent()));
    }

    /** Returns for each owner how much needs attention in {@linkplain #of its part}. */
    public ServiceHealth.Distribution owners() {
        Map<ItemName, String> owners = itemOwners();
        Map<String, Integer> counts = new TreeMap<>();
        Consumer<String> count = owner -> counts.merge(owner, 1, Integer::sum);
        servicesInNeed().forEach(service -> Optional.ofNullable(service.owner()).ifPresent(count));
        Stream.concat(failedItems().stream(), untriedItems().stream())
                .forEach(item -> Optional.ofNullable(item.details().owner()).ifPresent(count));
        failedChangeSets().forEach(set -> ownersOf(set, owners).forEach(count));
        regressions.forEach(one -> Optional.ofNullable(owners.get(one.item().name())).ifPresent(count));
        tokens.forEach(token -> ownerOf(token).ifPresent(count));
        locks.forEach(lock -> count.accept(lock.claims().getFirst().owner()));
        return ServiceHealth.Distribution.of(counts);
    }

    private Optional<String> ownerOf(TokenExpiries.Expiry token) {
        return services.stream().filter(service -> service.key().name().value().equals(token.application()))
                .findFirst().map(ServiceHealth::owner);
    }

    private Map<ItemName, String> itemOwners() {
        Map<ItemName, String> owners = new HashMap<>();
        items.forEach(item -> Optional.ofNullable(item.details().owner())
                .ifPresent(owner -> owners.put(item.item().name(), owner)));
        return owners;
    }

    private static Stream<String> ownersOf(ChangeSet set, Map<ItemName, String> owners) {
        return Stream.concat(Stream.of(set.author()),
                set.items().stream().flatMap(item -> Stream.ofNullable(owners.get(item)))).distinct();
    }

    private static <T> List<T> only(List<T> all, Predicate<T> wanted) {
        return all.stream().filter(wanted).toList();
    }
}
