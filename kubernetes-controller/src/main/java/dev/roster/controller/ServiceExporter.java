package dev.roster.controller;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceSummary;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterRejectedException;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Registers the endpoints of labelled Services in one Roster namespace. Its keys are Roster's service names. */
final class ServiceExporter {
    private static final String LABEL = "roster.dev/export";
    private static final String NAME_ANNOTATION = "roster.dev/service";
    private static final Duration FULL_CHECK = Duration.ofMinutes(10);

    /** An endpoint can be in several slices or Services. The choice has to be stable, or each check would write. */
    private static final Comparator<ExportedEndpoint> PREFERENCE = Comparator
            .comparing((ExportedEndpoint endpoint) -> !endpoint.isReady())
            .thenComparing(ExportedEndpoint::isTerminating)
            .thenComparing(endpoint -> Cache.metaNamespaceKeyFunc(endpoint.service()));

    private final SyncContext context;
    private final RosterClient roster;
    private final String cluster;
    private final List<ServiceCaches> sources;
    private final WorkQueue queue;
    private final RosterWatches watches;

    /** Pods that have registered themselves. One that deregisters wants no traffic, even while Kubernetes finds it ready. */
    private final Map<String, Set<String>> selfRegistered = new ConcurrentHashMap<>();

    ServiceExporter(SyncContext context, List<ServiceCaches> sources) {
        this.context = context;
        this.roster = context.roster();
        this.cluster = context.ownership().cluster();
        this.sources = sources;
        queue = context.queue("Export of ", this::reconcile);
        watches = context.watches("Watch of exported services in " + roster.namespace(), queue,
                (stream, name) -> stream.service(name, _ -> queue.recheck(name)));
    }

    void start() {
        for (ServiceCaches source : sources) {
            source.services().addIndex(LABEL, service -> exportedAs(service).stream());
            source.whenLoaded(() -> {
                source.services().onChange(service -> exportedAs(service).ifPresent(queue::add));
                Consumer<EndpointSlice> changed = slice -> ServiceCaches.serviceName(slice)
                        .flatMap(source.services()::find).flatMap(ServiceExporter::exportedAs).ifPresent(queue::add);
                source.slices().onChange(changed);
                source.pods().whenLoaded(() -> {
                    source.pods().onChange(pod -> source.slicesOf(pod).forEach(changed));
                    // Pods without the label are not in the cache.
                    source.services().list().forEach(service -> exportedAs(service).ifPresent(queue::recheck));
                });
            });
        }
        // Finds the instances of Services that were deleted while no controller ran.
        context.every(FULL_CHECK, "Search for leftover instances", () -> RosterReads.all("", roster.registry()::list)
                .map(ServiceSummary::name).filter(name -> !watches.contains(name)).forEach(queue::recheck));
    }

    static Optional<String> exportedAs(Service service) {
        ObjectMeta metadata = service.getMetadata();
        return "true".equals(metadata.getLabels().get(LABEL)) && !Ownership.isImported(service)
                ? Optional.of(metadata.getAnnotations().getOrDefault(NAME_ANNOTATION, metadata.getName()))
                : Optional.empty();
    }

    /** What Kubernetes has for one name. */
    private final class Desired {
        final List<ExportedEndpoint> endpoints = new ArrayList<>();
        final List<String> problems = new ArrayList<>();
        /** Namespaces, and Services as namespace/name, whose endpoints are not known. */
        final Set<String> unknown = new HashSet<>();
        boolean exported;

        Desired(String name) {
            for (ServiceCaches source : sources) {
                if (source.isLoaded()) {
                    source.services().byIndex(LABEL, name).forEach(service -> add(service, source));
                } else {
                    unknown.add(source.namespace());
                }
            }
            endpoints.sort(PREFERENCE);
        }

        private void add(Service service, ServiceCaches source) {
            exported = true;
            try {
                endpoints.addAll(ExportedEndpoint.of(cluster, service, source.slicesOf(service.getMetadata().getName()),
                        problems::add));
            } catch (SyncException e) {
                unknown.add(Cache.metaNamespaceKeyFunc(service));
                problems.add(String.valueOf(e.getMessage()));
            }
        }

        boolean isUnknown(Instance instance) {
            String namespace = instance.metadata().get(ExportedEndpoint.NAMESPACE);
            return unknown.contains(namespace)
                    || unknown.contains(namespace + "/" + instance.metadata().get(ExportedEndpoint.SERVICE));
        }
    }

    private void reconcile(String name) {
        Desired desired = new Desired(name);
        List<Instance> instances = instances(name, desired.exported);
        Map<String, Instance> leftover = new HashMap<>();
        instances.stream().filter(instance -> ExportedEndpoint.isOwned(instance, cluster))
                .forEach(instance -> leftover.put(instance.id(), instance));
        Set<String> skipped = findSelfRegistered(name, desired.endpoints, instances);
        Set<String> done = new HashSet<>();
        for (ExportedEndpoint endpoint : desired.endpoints) {
            if (!skipped.contains(endpoint.incarnation()) && done.add(endpoint.id())) {
                register(name, endpoint, leftover.remove(endpoint.id()), desired.problems);
            }
        }
        for (Instance instance : leftover.values()) {
            if (desired.isUnknown(instance)) {
                queue.recheckAfter(name, SyncContext.POLL);
            } else {
                attempt(() -> roster.registry().deregister(name, instance.id()), desired.problems);
            }
        }
        if (desired.exported) {
            watches.add(name);
        } else {
            watches.remove(name);
        }
        SyncException.throwIfAny(desired.problems);
    }

    private void register(String name, ExportedEndpoint endpoint, @Nullable Instance current, List<String> problems) {
        if (current == null && endpoint.isTerminating()) {
            return;
        }
        ServiceCaches source = sources.stream()
                .filter(one -> one.namespace().equals(endpoint.service().getMetadata().getNamespace())).findFirst()
                .orElseThrow();
        endpoint.change(current, source.podVersion(endpoint.endpoint()))
                .ifPresent(change -> attempt(() -> roster.registry().register(name, endpoint.id(), change), problems));
    }

    private static void attempt(Runnable write, List<String> problems) {
        try {
            write.run();
        } catch (RosterRejectedException e) {
            // A full quota, for example, must not keep dead instances registered.
            problems.add(e.problem().detail());
        }
    }

    private List<Instance> instances(String name, boolean exported) {
        try {
            return RosterReads.instances(roster, name);
        } catch (RosterRejectedException e) {
            // An invalid name stops being a problem once no Service has it.
            if (!exported && e.is("invalid-argument")) {
                return List.of();
            }
            throw e;
        }
    }

    private Set<String> findSelfRegistered(String name, List<ExportedEndpoint> endpoints, List<Instance> instances) {
        List<Instance> others = instances.stream()
                .filter(one -> !ExportedEndpoint.isOwned(one,
                        one.metadata().getOrDefault(ExportedEndpoint.CLUSTER, "")))
                .toList();
        Set<String> before = selfRegistered.getOrDefault(name, Set.of());
        Set<String> now = endpoints.stream()
                .filter(one -> before.contains(one.incarnation()) || others.stream().anyMatch(one::isSameProcess))
                .map(ExportedEndpoint::incarnation).collect(Collectors.toSet());
        if (now.isEmpty()) {
            selfRegistered.remove(name);
        } else {
            selfRegistered.put(name, now);
        }
        return now;
    }
}
