package dev.roster.server.overview;

import dev.roster.api.overview.FailingStore;
import dev.roster.api.overview.RolloutEvent;
import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.server.config.Emergencies.Unreviewed;
import dev.roster.server.config.ItemName;
import dev.roster.server.config.changeset.ChangeSet;
import dev.roster.server.config.delivery.ItemAdoption;
import dev.roster.server.config.git.Fetch;
import dev.roster.server.config.git.Fetch.Failure;
import dev.roster.server.config.gray.GrayRelease;
import dev.roster.server.coordination.OrderedClaims;
import dev.roster.server.registry.OperatorOverrides.HostMaintenance;
import dev.roster.server.registry.health.HealthIssue;
import dev.roster.server.registry.health.ServiceHealth;
import dev.roster.server.rollout.canary.CanaryState;
import dev.roster.server.rollout.cause.Cause;
import dev.roster.server.rollout.cause.Diagnosis;
import dev.roster.server.rollout.cause.Incident;
import dev.roster.server.rollout.watch.Regression;
import dev.roster.server.security.TokenExpiries;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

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
 * @param regressions publications after which requests began to fail or a start failed, the newest first
 * @param failing services whose requests fail, the worst first
 * @param rollbacks rollouts that the analysis has rolled back and nothing has followed yet, or that have lost their instances
 * @param tokens those that are in use and about to expire, the next first
 * @param references those that cannot be refreshed from their secret stores
 * @param git why the namespace is not in sync with its Git branch; it belongs to no owner or application
 * @param canaries those that run or are paused
 */
public record NamespaceSummary(List<ServiceHealth> services, List<ItemAdoption> items, List<ChangeSet> changeSets,
        int approvals,
        List<GrayRelease> grayReleases, List<OrderedClaims> locks, List<Unreviewed> emergencies,
        List<HostMaintenance> maintenance, List<Regression> regressions, List<Diagnosis> failing,
        List<RolloutEvent> rollbacks, List<TokenExpiries.Expiry> tokens, List<ReferenceStatus> references,
        Fetch.@Nullable Failure git, List<CanaryState> canaries) {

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

    /**
     * Returns the other items with a property that is not known to be in effect, first the {@link #untriedItems}. It leaves out
     * those with which a start has failed, since a restart is no remedy for them.
     */
    public List<ItemAdoption> ineffectiveItems() {
        return items.stream().filter(item -> item.failed() == 0 && (item.stateExample() != null
                || item.states().notInEffect() > item.states().notUsed()))
                .filter(item -> regressions.stream().noneMatch(one -> one.atStart() && one.item().equals(item.item())))
                .sorted(Comparator.comparingInt(item -> -item.states().notApplied())).toList();
    }

    /** Returns those for which a client waits for a restart, or overrides a property that the version changed. */
    public List<ItemAdoption> untriedItems() {
        return only(ineffectiveItems(), item -> item.states().notApplied() > 0);
    }

    /** Returns the regressions that are not part of the finding about a failing service. */
    public List<Regression> otherRegressions() {
        return only(regressions, one -> one.atStart() || failing.stream().noneMatch(
                service -> service.service().name().equals(one.service())
                        && !one.at().isBefore(service.rate().since())));
    }

    /** Returns the failing services by their cause. */
    public List<Incident> incidents() {
        return Incident.of(failing);
    }

    /** Returns the services in need that are not part of an incident. */
    public List<ServiceHealth> otherServicesInNeed() {
        return only(servicesInNeed(), service -> failing.stream().map(Diagnosis::cause)
                .noneMatch(cause -> cause.isLoss() && cause.service().equals(service.key())));
    }

    /** Returns the rollbacks that are not part of an incident. */
    public List<RolloutEvent> otherRollbacks() {
        return only(rollbacks, one -> failing.stream().noneMatch(service -> isOf(one, service.cause())));
    }

    /** Returns the rollback of the rollout that has caused an incident. */
    public Optional<RolloutEvent> rollbackOf(Incident incident) {
        return rollbacks.stream().filter(one -> isOf(one, incident.first().cause())).findFirst();
    }

    private static boolean isOf(RolloutEvent rollout, Cause cause) {
        return rollout.status().equals("rolled_back") && (isCanary(rollout)
                ? cause.service().name().value().equals(rollout.name()) && rollout.version().equals(cause.subject())
                : cause.changes().stream().anyMatch(change -> change.item().name().value().equals(rollout.name())
                        && Long.toString(change.version()).equals(rollout.version())));
    }

    /** Returns how many of the failing services, services in need and rollbacks are part of the finding about another. */
    public int explained() {
        return failing.isEmpty()
                ? 0
                : failing.size() - incidents().size() + servicesInNeed().size() - otherServicesInNeed().size()
                        + rollbacks.size() - otherRollbacks().size();
    }

    /** Returns the stores of the failing references, the oldest failure first. */
    public List<FailingStore> failingStores() {
        Map<String, FailingStore> stores = new LinkedHashMap<>();
        references.stream()
                .map(one -> new FailingStore(one.store(), 1, one.item(), Objects.requireNonNull(one.failure())))
                .sorted(Comparator.comparing(one -> one.failure().since()))
                .forEach(one -> stores.merge(one.name(), one,
                        (first, _) -> new FailingStore(first.name(), first.references() + 1, first.item(),
                                first.failure())));
        return List.copyOf(stores.values());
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
        Map<String, String> ofServices = serviceOwners();
        return part(name -> owner.equals(ofServices.get(name)), name -> owner.equals(owners.get(name)),
                set -> ownersOf(set, owners).anyMatch(owner::equals),
                lock -> owner.equals(lock.claims().getFirst().owner()), maintenance);
    }

    /** Returns the part with some services and items. */
    NamespaceSummary part(Predicate<String> service, Predicate<ItemName> item, Predicate<ChangeSet> set,
            Predicate<OrderedClaims> lock,
            List<HostMaintenance> hosts) {
        return new NamespaceSummary(only(services, one -> service.test(one.key().name().value())),
                only(items, one -> item.test(one.item().name())), only(changeSets, set), approvals,
                only(grayReleases, one -> item.test(one.item().name())), only(locks, lock),
                only(emergencies, one -> item.test(one.item().name())), hosts,
                only(regressions, one -> item.test(one.item().name()) || service.test(one.service().value())),
                only(failing, one -> service.test(one.service().name().value())
                        || service.test(one.cause().service().name().value())),
                only(rollbacks, one -> isCanary(one) ? service.test(one.name()) : item.test(new ItemName(one.name()))),
                only(tokens, one -> service.test(one.application())),
                only(references, one -> item.test(new ItemName(one.item()))), null,
                only(canaries, one -> service.test(one.service().name().value())));
    }

    static boolean isCanary(RolloutEvent rollout) {
        return rollout.kind().equals("canary");
    }

    private Map<String, String> serviceOwners() {
        Map<String, String> owners = new HashMap<>();
        services.forEach(one -> Optional.ofNullable(one.owner())
                .ifPresent(owner -> owners.put(one.key().name().value(), owner)));
        return owners;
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
        Map<String, String> ofServices = serviceOwners();
        otherRegressions()
                .forEach(one -> Stream.of(owners.get(one.item().name()), ofServices.get(one.service().value()))
                        .filter(Objects::nonNull).distinct().forEach(count));
        failing.forEach(one -> Optional.ofNullable(ofServices.get(one.service().name().value())).ifPresent(count));
        rollbacks.forEach(one -> Optional
                .ofNullable(isCanary(one) ? ofServices.get(one.name()) : owners.get(new ItemName(one.name())))
                .ifPresent(count));
        tokens.forEach(one -> Optional.ofNullable(ofServices.get(one.application())).ifPresent(count));
        references.stream().flatMap(one -> Stream.ofNullable(owners.get(new ItemName(one.item())))
                .map(owner -> Map.entry(owner, one.store()))).distinct().map(Map.Entry::getKey).forEach(count);
        locks.forEach(lock -> count.accept(lock.claims().getFirst().owner()));
        return ServiceHealth.Distribution.of(counts);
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
