package dev.roster.server.protocol.eureka;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.protocol.eureka.Listing.Application;
import dev.roster.server.protocol.eureka.Listing.Applications;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.index.IndexedService;
import dev.roster.server.registry.index.RecentChange;
import dev.roster.server.registry.index.RegistryIndex;
import dev.roster.server.registry.index.RegistrySnapshot;
import dev.roster.server.registry.instance.InstanceStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Evaluates queries on a snapshot of the registry. Services whose names differ only in case are one application, since
 * Eureka's clients cannot tell them apart. Thread-safe.
 */
final class Listings {

    /** How far back a delta goes, as in Eureka: six polls of a client. */
    static final Duration DELTA_WINDOW = Duration.ofMinutes(3);

    /** The index replaces a service when it changes, so an entry is right for as long as its key lives. */
    private final Cache<IndexedService, Listed> byService = Caffeine.newBuilder().weakKeys()
            .executor(Runnable::run).build();

    private final RegistryIndex index;

    /**
     * @param renamed the same applications by their {@link HostNames}
     * @param dependent instances whose status or weight for clients depends on that of others, so every delta includes them
     */
    private record Listed(List<Application> applications, List<Application> renamed,
            List<RegisteredInstance> dependent) {}

    Listings(RegistryIndex index) {
        this.index = index;
    }

    /** Returns nothing if there is no such application or instance, or if this member does not know all changes of a delta. */
    Optional<? extends Listing> find(RegistryQuery question, RegistrySnapshot snapshot) {
        return switch (question) {
            case RegistryQuery.Everything() ->
                Optional.of(Applications.of(snapshot.changedAt(), List.copyOf(byName(snapshot.services()).values())));
            case RegistryQuery.Delta(boolean byAddress) -> snapshot.changesWithin(DELTA_WINDOW)
                    .map(changes -> delta(snapshot, changed(snapshot, changes, byAddress), byAddress));
            case RegistryQuery.Repair(boolean byAddress) -> Optional.of(delta(snapshot,
                    Stream.concat(snapshot.services().stream().flatMap(service -> service.instances().stream()),
                            index.superseded(snapshot, 0).stream()),
                    byAddress));
            case RegistryQuery.App(String name) -> named(snapshot, name).findFirst();
            case RegistryQuery.Instance(var app, String id) ->
                (app == null ? byName(snapshot.services()).values().stream() : named(snapshot, app))
                        .flatMap(application -> Stream.ofNullable(application.instances().get(id))).findFirst()
                        .map(Listing.Single::new);
            case RegistryQuery.Vip vip -> Optional.of(withVip(snapshot, vip));
        };
    }

    /** Returns the applications of a name, the one that is listed by it first. */
    private Stream<Application> named(RegistrySnapshot snapshot, String name) {
        return byName(HostNames.sharing(snapshot, name)).values().stream()
                .filter(application -> application.stream().anyMatch(listed -> listed.belongsTo(name)))
                .sorted(Comparator.comparing(application -> !application.name().equalsIgnoreCase(name)));
    }

    /** Returns the changed instances, and those whose status or application name may have changed with them. */
    private Stream<RegisteredInstance> changed(RegistrySnapshot snapshot, List<RecentChange> changes,
            boolean byAddress) {
        Map<String, Set<ServiceKey>> byHostName = changes.stream().map(change -> change.instance().key().service())
                .distinct().filter(service -> HostNames.mayBeShared(service.name().value()))
                .collect(Collectors.groupingBy(HostNames::key, Collectors.toSet()));
        Stream<RegisteredInstance> dependent = snapshot.services().stream().flatMap(service -> byHostName
                .getOrDefault(HostNames.key(service.key()), Set.of()).stream().allMatch(service.key()::equals)
                        ? listed(service).dependent.stream()
                        : service.instances().stream());
        Stream<RegisteredInstance> changed = Stream.concat(changes.reversed().stream().map(RecentChange::instance),
                dependent);
        return byAddress && !changes.isEmpty()
                ? Stream.concat(changed, index.superseded(snapshot, changes.getFirst().revision() - 1).stream())
                : changed;
    }

    /**
     * Lists each changed instance once, in its current state, so a delta is idempotent and may come from any member.
     * Removals come last: a client that meets an unknown application adopts it with all its instances in the delta, and
     * would keep the removed ones that it has already passed.
     */
    private Listing delta(RegistrySnapshot snapshot, Stream<RegisteredInstance> changed, boolean byAddress) {
        Map<String, Application> present = byName(snapshot.services());
        String hash = Applications.hashOf(present.values());
        List<ListedInstance> former = changed.map(ListedInstance::gone)
                .flatMap(gone -> gone.renamed().isRenamed() ? Stream.of(gone, gone.renamed()) : Stream.of(gone))
                .toList();
        if (byAddress) {
            present.keySet().retainAll(former.stream().map(ListedInstance::app).collect(Collectors.toSet()));
            return new AddressDelta(snapshot.changedAt(), hash, former, List.copyOf(present.values()));
        }
        Stream<ListedInstance> current = former.stream().map(gone -> {
            Application application = present.get(gone.app());
            return application == null ? gone : application.instances().getOrDefault(gone.id(), gone);
        });
        return new Applications(snapshot.changedAt(), hash,
                Application.group(current.sorted(Comparator.comparing(ListedInstance::isGone))));
    }

    private Applications withVip(RegistrySnapshot snapshot, RegistryQuery.Vip vip) {
        Stream<String> others = snapshot.withAlias(EurekaInstance.PROTOCOL, EurekaInstance.alias(vip.name())).stream()
                .map(instance -> instance.key().service().name().value());
        List<IndexedService> services = Stream.concat(Stream.of(vip.name()), others).distinct()
                .flatMap(name -> HostNames.sharing(snapshot, name).stream()).distinct().toList();
        return Applications.of(snapshot.changedAt(), Application.group(byName(services).values().stream()
                .flatMap(Application::stream).filter(listed -> listed.answersTo(vip.kind(), vip.name()))));
    }

    private Map<String, Application> byName(List<IndexedService> services) {
        Set<String> contested = HostNames.contested(services);
        return services.stream().flatMap(service -> contested.contains(HostNames.key(service.key()))
                ? listed(service).applications.stream()
                : listed(service).renamed.stream())
                .collect(Collectors.groupingBy(
                        Application::name, TreeMap::new,
                        Collectors.collectingAndThen(Collectors.toList(), Listings::join)));
    }

    private static Application join(List<Application> spellings) {
        return (spellings.size() == 1 ? spellings : Application.group(spellings.stream().flatMap(Application::stream)))
                .getFirst();
    }

    private Listed listed(IndexedService service) {
        return byService.get(service, Listings::list);
    }

    private static Listed list(IndexedService service) {
        Set<InstanceKey> callable = service.callable().stream().map(RegisteredInstance::key)
                .collect(Collectors.toSet());
        boolean mayBeProtected = service.definition().protectionThreshold() > 0;
        List<Application> applications = Application.group(service.instances().stream()
                .map(instance -> ListedInstance.of(instance, callable.contains(instance.key()))));
        List<Application> renamed = HostNames.mayBeShared(service.key().name().value())
                ? Application.group(applications.stream().flatMap(Application::stream).map(ListedInstance::renamed))
                : applications;
        return new Listed(applications, renamed,
                service.instances().stream().filter(instance -> service.isSplit() || instance.weight() == 0
                        || (mayBeProtected && instance.status() == InstanceStatus.DOWN)).toList());
    }
}
