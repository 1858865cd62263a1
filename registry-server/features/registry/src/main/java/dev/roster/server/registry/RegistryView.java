package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.ServiceCatalog.ServicePage;
import dev.roster.server.registry.instance.FlapRules;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The registry at one revision. Does no access check. Thread-safe, and valid as long as its store view. */
public final class RegistryView {
    private static final Comparator<RegisteredInstance> BY_KEY = Comparator
            .comparing((RegisteredInstance instance) -> instance.key().service().name())
            .thenComparing(instance -> instance.key().id());

    private final ReadView view;
    private final boolean withUnhealthy;

    /** Creates the view that callers of services get: without unhealthy records. */
    public RegistryView(ReadView view) {
        this(view, false);
    }

    private RegistryView(ReadView view, boolean withUnhealthy) {
        this.view = view;
        this.withUnhealthy = withUnhealthy;
    }

    /**
     * Creates the view for people, in which {@link #findInstance}, {@link #service(ServiceKey)}, {@link #instances} and
     * {@link #namespaces} include unhealthy records. Never use it to route traffic.
     */
    public static RegistryView withUnhealthy(ReadView view) {
        return new RegistryView(view, true);
    }

    /** Returns whether a service is defined, or has had an instance and was not retired. */
    boolean isKnown(ServiceKey key) {
        return view.find(RegistryKeys.known(key)).isPresent() || firstService(RegistryKeys.all(key)).isPresent()
                || firstService(RegistryKeys.unhealthy(key)).isPresent();
    }

    /** Adds the unhealthy records of a range to its instances, except where the instance is registered as well. */
    private List<RegisteredInstance> merged(List<RegisteredInstance> instances, KeyRange unhealthy,
            Predicate<RegisteredInstance> filter) {
        List<RegisteredInstance> records = view.read(unhealthy, Integer.MAX_VALUE).keys().stream()
                .map(InstanceRecord::read)
                .filter(record -> filter.test(record) && view.find(RegistryKeys.of(record.key())).isEmpty()).toList();
        return records.isEmpty()
                ? instances
                : Stream.concat(instances.stream(), records.stream()).sorted(BY_KEY).toList();
    }

    /** Returns the store revision that is shown. */
    public long revision() {
        return view.revision().value();
    }

    /** Returns an instance, if it is registered. */
    public Optional<RegisteredInstance> findInstance(InstanceKey key) {
        return view.find(RegistryKeys.of(key))
                .or(() -> withUnhealthy ? view.find(RegistryKeys.unhealthy(key)) : Optional.empty())
                .map(InstanceRecord::read);
    }

    /** Returns the definition of a service, if it has one. */
    public Optional<DefinedService> findDefinition(ServiceKey key) {
        return view.find(RegistryKeys.of(key)).map(ServiceRecord::read);
    }

    /** Returns the flap detection rules of a service. */
    FlapRules flapRules(ServiceKey key) {
        return findDefinition(key).map(defined -> defined.definition().flapping()).orElse(FlapRules.DEFAULT);
    }

    /** Returns the definitions of a namespace's services. */
    public List<DefinedService> definitions(NamespaceName namespace) {
        return view.read(RegistryKeys.all(namespace), Integer.MAX_VALUE).keys().stream().map(KeyValue::key)
                .filter(RegistryKeys::isDefinition).flatMap(key -> findDefinition(RegistryKeys.service(key)).stream())
                .toList();
    }

    /** Returns a service with all its instances; one that does not exist is empty, not absent. */
    public RegisteredService service(ServiceKey key) {
        RegisteredService service = service(key, revision(),
                view.read(RegistryKeys.all(key), Integer.MAX_VALUE).keys());
        return withUnhealthy
                ? new RegisteredService(key, revision(), service.defined(),
                        merged(service.instances(), RegistryKeys.unhealthy(key), _ -> true))
                : service;
    }

    /** Decodes a service from all its keys. */
    public static RegisteredService service(ServiceKey key, long revision, List<KeyValue> keys) {
        @Nullable
        DefinedService defined = null;
        List<RegisteredInstance> instances = new ArrayList<>();
        for (KeyValue stored : keys) {
            if (RegistryKeys.isDefinition(stored.key())) {
                defined = ServiceRecord.read(stored);
            } else {
                instances.add(InstanceRecord.read(stored));
            }
        }
        return new RegisteredService(key, revision, defined, instances);
    }

    /** Visits every instance of every namespace. */
    public void forEachInstance(Consumer<RegisteredInstance> consumer) {
        view.scan(RegistryKeys.all(), stored -> {
            if (!RegistryKeys.isDefinition(stored.key())) {
                consumer.accept(InstanceRecord.read(stored));
            }
            return true;
        });
    }

    /** Visits every unhealthy record of every namespace, also one whose instance is registered as well. */
    public void forEachUnhealthy(Consumer<RegisteredInstance> consumer) {
        view.read(RegistryKeys.unhealthy(), Integer.MAX_VALUE).keys()
                .forEach(stored -> consumer.accept(InstanceRecord.read(stored)));
    }

    /** Visits every service of every namespace. */
    public void forEachService(Consumer<RegisteredService> consumer) {
        serviceKeys().forEach(service -> consumer.accept(service(service)));
    }

    /** Returns every service that has an instance or a definition, in all namespaces. */
    List<ServiceKey> serviceKeys() {
        List<ServiceKey> services = new ArrayList<>();
        KeyRange rest = RegistryKeys.all();
        Optional<ServiceKey> next = firstService(rest);
        while (next.isPresent()) {
            ServiceKey service = next.get();
            services.add(service);
            rest = behind(rest, service);
            next = firstService(rest);
        }
        return services;
    }

    /** Visits those of some services that have a definition but no instance, healthy or not. */
    void forEachEmptyService(Collection<ServiceKey> services, Consumer<DefinedService> consumer) {
        for (ServiceKey service : services) {
            if (view.find(RegistryKeys.of(service)).isPresent()
                    && firstService(RegistryKeys.instances(service)).isEmpty()
                    && firstService(RegistryKeys.unhealthy(service)).isEmpty()) {
                findDefinition(service).ifPresent(consumer);
            }
        }
    }

    /**
     * Returns the instances of a namespace that a filter chooses, ordered by service and id.
     *
     * @param limit most instances wanted, 1 or more
     */
    public List<RegisteredInstance> instances(NamespaceName namespace, Predicate<RegisteredInstance> filter,
            int limit) {
        List<RegisteredInstance> instances = view.read(RegistryKeys.all(namespace), Integer.MAX_VALUE).keys().stream()
                .filter(stored -> !RegistryKeys.isDefinition(stored.key())).map(InstanceRecord::read)
                .filter(filter).limit(limit).toList();
        return withUnhealthy
                ? merged(instances, RegistryKeys.unhealthy(namespace), filter).stream().limit(limit).toList()
                : instances;
    }

    /** Returns those ids that an instance of a wanted service has. Reads only keys. */
    public Set<String> registeredIds(NamespaceName namespace, Set<String> ids, Predicate<ServiceKey> wanted) {
        Set<String> found = new HashSet<>();
        view.scan(RegistryKeys.all(namespace), stored -> {
            String id = RegistryKeys.id(stored.key());
            if (ids.contains(id) && wanted.test(RegistryKeys.service(stored.key()))) {
                found.add(id);
            }
            return found.size() < ids.size();
        });
        return found;
    }

    /**
     * Lists services.
     *
     * @param prefix what names must begin with, possibly empty
     * @param after the service after which to start, null for the first page
     * @param wanted selects the services to list; others are silently skipped
     * @param limit most services wanted, 1 or more
     */
    public ServicePage services(NamespaceName namespace, String prefix, @Nullable ServiceName after,
            Predicate<ServiceKey> wanted, int limit) {
        List<ServicePage.Entry> services = new ArrayList<>();
        KeyRange all = RegistryKeys.services(namespace, prefix);
        KeyRange rest = after == null ? all : behind(all, new ServiceKey(namespace, after));
        Optional<ServiceKey> next = firstService(rest);
        while (next.isPresent()) {
            ServiceKey service = next.get();
            if (wanted.test(service)) {
                if (services.size() == limit) {
                    return new ServicePage(revision(), services, true);
                }
                services.add(entry(service));
            }
            rest = behind(rest, service);
            next = firstService(rest);
        }
        return new ServicePage(revision(), services, false);
    }

    private ServicePage.Entry entry(ServiceKey key) {
        RegisteredService service = service(key).forCallers();
        int healthy = (int) service.instances().stream().filter(instance -> instance.status().isHealthy()).count();
        return new ServicePage.Entry(key, service.instances().size(), healthy, service.definition(),
                service.protection(), OriginalNames.of(service));
    }

    /** Returns the namespaces that hold a service; in the view for people, also one that is unhealthy or lost. */
    public SortedSet<NamespaceName> namespaces() {
        SortedSet<NamespaceName> namespaces = new TreeSet<>();
        addNamespaces(RegistryKeys.all(), RegistryKeys::all, namespaces);
        if (withUnhealthy) {
            addNamespaces(RegistryKeys.unhealthy(), RegistryKeys::unhealthy, namespaces);
            addNamespaces(RegistryKeys.known(), RegistryKeys::known, namespaces);
        }
        return namespaces;
    }

    private void addNamespaces(KeyRange all, Function<NamespaceName, KeyRange> part, Set<NamespaceName> namespaces) {
        KeyRange rest = all;
        Optional<ServiceKey> next = firstService(rest);
        while (next.isPresent()) {
            NamespaceName namespace = next.get().namespace();
            namespaces.add(namespace);
            rest = behind(rest, part.apply(namespace));
            next = firstService(rest);
        }
    }

    private Optional<ServiceKey> firstService(KeyRange range) {
        return isEmpty(range)
                ? Optional.empty()
                : view.read(range, 1).keys().stream().findFirst().map(KeyValue::key)
                        .map(RegistryKeys::service);
    }

    /** Returns the part of a range after a service's keys. */
    private static KeyRange behind(KeyRange range, ServiceKey service) {
        return behind(range, RegistryKeys.all(service));
    }

    private static KeyRange behind(KeyRange range, KeyRange part) {
        Key end = part.to();
        if (end == null) {
            throw new IllegalStateException("a prefix of the registry has an end");
        }
        return end.compareTo(range.from()) > 0 ? new KeyRange(end, range.to()) : range;
    }

    private static boolean isEmpty(KeyRange range) {
        Key end = range.to();
        return end != null && range.from().compareTo(end) >= 0;
    }
}
