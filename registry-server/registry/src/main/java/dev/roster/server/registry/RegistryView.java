package dev.roster.server.registry;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.registry.RegisteredService.DefinedService;
import dev.roster.server.registry.ServiceCatalog.ServicePage;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The registry at one revision. Does no access check. Thread-safe, and valid as long as its store view. */
public final class RegistryView {
    private final ReadView view;

    public RegistryView(ReadView view) {
        this.view = view;
    }

    /** Returns the store revision that is shown. */
    public long revision() {
        return view.revision().value();
    }

    /** Returns an instance, if it is registered. */
    public Optional<RegisteredInstance> findInstance(InstanceKey key) {
        return view.find(RegistryKeys.of(key)).map(InstanceRecord::read);
    }

    /** Returns the definition of a service, if it has one. */
    public Optional<DefinedService> findDefinition(ServiceKey key) {
        return view.find(RegistryKeys.of(key)).map(ServiceRecord::read);
    }

    /** Returns the flap detection rules of a service. */
    FlapRules flapRules(ServiceKey key) {
        return findDefinition(key).map(defined -> defined.definition().flapping()).orElse(FlapRules.DEFAULT);
    }

    /** Returns a service with all its instances; one that does not exist is empty, not absent. */
    public RegisteredService service(ServiceKey key) {
        return service(key, revision(), view.read(RegistryKeys.all(key), Integer.MAX_VALUE).keys());
    }

    /** Decodes a service from all its keys. */
    static RegisteredService service(ServiceKey key, long revision, List<KeyValue> keys) {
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
        view.read(RegistryKeys.all(), Integer.MAX_VALUE).keys().stream()
                .filter(stored -> !RegistryKeys.isDefinition(stored.key()))
                .forEach(stored -> consumer.accept(InstanceRecord.read(stored)));
    }

    /** Visits every service of every namespace. */
    public void forEachService(Consumer<RegisteredService> consumer) {
        KeyRange rest = RegistryKeys.all();
        Optional<ServiceKey> next = firstService(rest);
        while (next.isPresent()) {
            ServiceKey service = next.get();
            consumer.accept(service(service));
            rest = behind(rest, service);
            next = firstService(rest);
        }
    }

    /** Visits every service that has a definition but no instance, in all namespaces. */
    void forEachEmptyService(Consumer<DefinedService> consumer) {
        KeyRange rest = RegistryKeys.all();
        Optional<ServiceKey> next = firstService(rest);
        while (next.isPresent()) {
            ServiceKey service = next.get();
            if (view.read(RegistryKeys.instances(service), 1).keys().isEmpty()) {
                findDefinition(service).ifPresent(consumer);
            }
            rest = behind(rest, service);
            next = firstService(rest);
        }
    }

    /**
     * Returns the instances of a namespace that a filter chooses, ordered by service and id.
     *
     * @param limit most instances wanted, 1 or more
     */
    public List<RegisteredInstance> instances(NamespaceName namespace, Predicate<RegisteredInstance> filter,
            int limit) {
        return view.read(RegistryKeys.all(namespace), Integer.MAX_VALUE).keys().stream()
                .filter(stored -> !RegistryKeys.isDefinition(stored.key())).map(InstanceRecord::read)
                .filter(filter).limit(limit).toList();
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
        RegisteredService service = service(key);
        int healthy = (int) service.instances().stream().filter(instance -> instance.status().isHealthy()).count();
        return new ServicePage.Entry(key, service.instances().size(), healthy, service.definition(),
                service.protection());
    }

    /** Returns the namespaces that hold a service. */
    public SortedSet<NamespaceName> namespaces() {
        SortedSet<NamespaceName> namespaces = new TreeSet<>();
        KeyRange rest = RegistryKeys.all();
        Optional<ServiceKey> next = firstService(rest);
        while (next.isPresent()) {
            NamespaceName namespace = next.get().namespace();
            namespaces.add(namespace);
            rest = behind(rest, RegistryKeys.all(namespace));
            next = firstService(rest);
        }
        return namespaces;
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
