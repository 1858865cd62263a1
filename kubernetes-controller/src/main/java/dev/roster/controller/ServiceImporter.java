package dev.roster.controller;

import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.api.registry.ServiceSummary;
import dev.roster.client.AcknowledgementHold;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.client.WatchOperations;
import dev.roster.client.Watched;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServiceBuilder;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClientException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/** Keeps a Service with EndpointSlices in one Kubernetes namespace for each chosen service of Roster. */
final class ServiceImporter {
    private static final Duration DNS_REFRESH = Duration.ofSeconds(30);
    private static final String SOURCE = "source";

    private final SyncContext context;
    private final RosterClient roster;
    private final Ownership ownership;
    private final ServiceCaches target;
    private final List<String> patterns;
    private final UnaryOperator<String> serviceNames;
    private final ImportedService.Resolver resolver;
    private final WorkQueue queue;
    private final RosterWatches watches;

    /** Make an instance that drains wait for the attempt to update its endpoint. */
    private final Map<String, AcknowledgementHold> holds = new ConcurrentHashMap<>();

    ServiceImporter(SyncContext context, ServiceCaches target, List<String> patterns,
            UnaryOperator<String> serviceNames, ImportedService.Resolver resolver) {
        this.context = context;
        this.roster = context.roster();
        this.ownership = context.ownership();
        this.target = target;
        this.patterns = patterns;
        this.serviceNames = serviceNames;
        this.resolver = resolver;
        queue = context.queue("Import into " + target.namespace() + " of ", name -> {
            try (var _ = holds.remove(name)) {
                reconcile(name);
            }
        });
        watches = context.watches("Watch of imports into " + target.namespace(), queue, this::watch);
    }

    private Watched<?> watch(WatchOperations stream, String name) {
        return stream.service(name, state -> {
            if (state.instances().stream().anyMatch(instance -> instance.status() == InstanceStatus.DRAINING)) {
                holds.computeIfAbsent(name, _ -> stream.holdAcknowledgements());
            }
            queue.add(name);
        });
    }

    void start() {
        target.services().addIndex(SOURCE, service -> ownership.source(service).stream());
        target.whenLoaded(() -> {
            target.services().onChange(service -> ownership.source(service)
                    .or(() -> ServiceExporter.exportedAs(service).filter(watches::contains)).ifPresent(queue::recheck));
            target.slices().onChange(slice -> ownership.source(slice).ifPresent(queue::recheck));
            patterns.forEach(pattern -> context.every(SyncContext.POLL,
                    "List of services " + pattern + " for " + target.namespace(), () -> Names
                            .expand(pattern,
                                    prefix -> RosterReads.all(prefix, roster.registry()::list)
                                            .map(ServiceSummary::name))
                            .filter(name -> !watches.contains(name)).forEach(queue::add)));
        });
    }

    private void reconcile(String name) {
        String wanted = serviceNames.apply(name);
        Optional<Service> current = target.services().find(wanted);
        Optional<ServiceInstances> source = Names.matches(patterns, name) ? read(name) : Optional.empty();
        if (source.isEmpty()) {
            // Kubernetes deletes the slices with their owner.
            target.services().byIndex(SOURCE, name).forEach(context::delete);
            watches.remove(name);
            return;
        }
        watches.add(name);
        if (!patterns.contains(name) && current.flatMap(ServiceExporter::exportedAs).filter(name::equals).isPresent()) {
            // A prefix has matched what this namespace exports itself.
            return;
        }
        ImportedService imported = new ImportedService(source.get(), ownership, resolver);
        if (imported.isEmpty() && current.filter(service -> ownership.owns(service, name)).isEmpty()) {
            if (patterns.contains(name) && source.get().instances().isEmpty()) {
                throw new SyncException("namespace " + roster.namespace()
                        + " of Roster has no instance of it, so there is no Service yet; check the name");
            }
            return;
        }
        Service service = current.map(existing -> update(existing, name, imported))
                .orElseGet(() -> create(wanted, name, imported));
        writeSlices(service, name, imported);
        // A former name keeps working until its replacement does.
        target.services().byIndex(SOURCE, name).stream().filter(one -> !one.getMetadata().getName().equals(wanted))
                .forEach(context::delete);
        if (imported.usesDns()) {
            queue.recheckAfter(name, DNS_REFRESH);
        }
        SyncException.throwIfAny(imported.problems());
    }

    /** A service without instances keeps its cluster IP while it is listed by name, or until it is retired. */
    private Optional<ServiceInstances> read(String name) {
        return RosterReads.unless("service-not-found", () -> roster.registry().get(name)).or(() -> {
            var empty = new ServiceInstances(roster.namespace(), name, 0, List.of());
            if (patterns.contains(name)) {
                return Optional.of(empty);
            }
            return RosterReads.unless("service-not-found", () -> {
                roster.api().tell(
                        ApiCall.get("/namespaces/{namespace}/services/{service}/report", roster.namespace(), name));
                queue.recheckAfter(name, SyncContext.POLL);
                return empty;
            });
        });
    }

    private Service create(String wanted, String name, ImportedService imported) {
        try {
            return context.kubernetes().resource(new ServiceBuilder()
                    .withMetadata(ownership.markService(target.namespace(), wanted, name)).withNewSpec()
                    .withIpFamilyPolicy("PreferDualStack").withPorts(imported.ports(List.of())).endSpec().build())
                    .create();
        } catch (KubernetesClientException e) {
            if (e.getCode() == 422 && !(Names.isLabel(wanted) && Character.isLetter(wanted.charAt(0)))) {
                throw new SyncException("Kubernetes rejects the name " + wanted
                        + "; set one in serviceNames that begins with a letter and has at most 63 characters");
            }
            throw e;
        }
    }

    private Service update(Service service, String name, ImportedService imported) {
        ownership.require(service, name);
        List<ServicePort> ports = imported.ports(service.getSpec().getPorts());
        return ports.equals(service.getSpec().getPorts())
                ? service
                : context.kubernetes()
                        .resource(new ServiceBuilder(service).editSpec().withPorts(ports).endSpec().build()).update();
    }

    private void writeSlices(Service service, String name, ImportedService imported) {
        Map<String, EndpointSlice> leftover = new HashMap<>();
        target.slicesOf(service.getMetadata().getName()).stream().filter(slice -> ownership.owns(slice, name))
                .forEach(slice -> leftover.put(slice.getMetadata().getName(), slice));
        for (EndpointSlice slice : imported.slices(service, List.copyOf(leftover.values()))) {
            try {
                writeSlice(slice, leftover.remove(slice.getMetadata().getName()));
            } catch (KubernetesClientException e) {
                if (e.getCode() != 422 || e.getStatus() == null) {
                    throw e;
                }
                // An invalid slice must not keep dead instances in the others.
                imported.problems().add(e.getStatus().getMessage());
            }
        }
        leftover.values().forEach(context::delete);
    }

    private void writeSlice(EndpointSlice slice, @Nullable EndpointSlice current) {
        if (current == null) {
            context.kubernetes().resource(slice).create();
        } else if (!slice.getEndpoints().equals(current.getEndpoints())
                || !slice.getPorts().equals(current.getPorts())) {
            slice.setMetadata(current.getMetadata());
            context.kubernetes().resource(slice).update();
        }
    }
}
