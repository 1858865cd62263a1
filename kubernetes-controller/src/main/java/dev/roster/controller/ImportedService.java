package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.ServiceInstances;
import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectMetaBuilder;
import io.fabric8.kubernetes.api.model.OwnerReferenceBuilder;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.ServicePort;
import io.fabric8.kubernetes.api.model.ServicePortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPortBuilder;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSliceBuilder;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Maps a service of Roster to the ports of a Service and to its EndpointSlices. */
final class ImportedService {
    private static final String PORT_METADATA = "kubernetes.port";
    private static final String MAIN_PORT = "main";
    private static final int MAX_ENDPOINTS_PER_SLICE = 1000;
    private static final int SLICES_OF_LARGE_GROUP = 16;

    /** Looks up a host name. */
    interface Resolver {
        InetAddress[] resolve(String host) throws UnknownHostException;
    }

    /** All endpoints of a slice share these. */
    private record Shape(String addressType, Map<String, Integer> ports) {}

    private final ServiceInstances source;
    private final Ownership ownership;
    private final Resolver resolver;
    private final List<Instance> instances;
    private final List<String> problems = new ArrayList<>();
    private boolean usesDns;

    ImportedService(ServiceInstances source, Ownership ownership, Resolver resolver) {
        this.source = source;
        this.ownership = ownership;
        this.resolver = resolver;
        instances = source.instances().stream().filter(one -> !ExportedEndpoint.isOwned(one, ownership.cluster()))
                .toList();
    }

    boolean isEmpty() {
        return instances.isEmpty();
    }

    boolean usesDns() {
        return usesDns;
    }

    List<String> problems() {
        return problems;
    }

    /** Returns the Service's ports. They keep their numbers when instances move to others, since callers know them. */
    List<ServicePort> ports(List<ServicePort> current) {
        Map<String, Integer> numbers = new LinkedHashMap<>();
        definedPort().ifPresent(port -> numbers.put(MAIN_PORT, port));
        current.forEach(port -> numbers.putIfAbsent(requireNonNullElse(port.getName(), MAIN_PORT), port.getPort()));
        for (Instance instance : instances) {
            numbers.putIfAbsent(MAIN_PORT, instance.port());
            portsOf(instance).forEach(numbers::putIfAbsent);
        }
        Set<Integer> taken = new HashSet<>();
        List<ServicePort> ports = new ArrayList<>();
        numbers.forEach((name, number) -> {
            if (taken.add(number)) {
                ports.add(current.stream().filter(port -> name.equals(port.getName()) && number.equals(port.getPort()))
                        .findFirst().orElseGet(() -> new ServicePortBuilder().withName(name).withPort(number).build()));
            }
        });
        return ports;
    }

    private Optional<Integer> definedPort() {
        String port = source.definition() == null ? null : source.definition().metadata().get(PORT_METADATA);
        if (port != null && (!port.matches("[1-9]\\d{0,4}") || Integer.parseInt(port) > 65535)) {
            problems.add("metadata " + PORT_METADATA + ": expected 1 to 65535, got '" + port + "'");
            return Optional.empty();
        }
        return Optional.ofNullable(port).map(Integer::valueOf);
    }

    private static Map<String, Integer> portsOf(Instance instance) {
        Map<String, Integer> ports = new TreeMap<>(instance.ports());
        ports.keySet().removeIf(name -> !Names.isLabel(name));
        ports.put(MAIN_PORT, instance.port());
        return ports;
    }

    List<EndpointSlice> slices(Service service, List<EndpointSlice> current) {
        boolean weighted = instances.stream().anyMatch(one -> isOffered(one) && one.weight() > 0);
        Map<Shape, Map<String, Endpoint>> groups = new LinkedHashMap<>();
        for (Instance instance : instances) {
            boolean ready = isOffered(instance) && (!weighted || instance.weight() > 0);
            boolean draining = instance.status() == InstanceStatus.DRAINING;
            for (String address : addresses(instance.host(), current)) {
                Endpoint endpoint = new EndpointBuilder().withAddresses(address)
                        .withHostname(Names.digest(instance.host()))
                        .withZone(instance.zone()).withNewConditions(ready, ready || draining, draining).build();
                groups.computeIfAbsent(new Shape(address.contains(":") ? "IPv6" : "IPv4", portsOf(instance)),
                        _ -> new TreeMap<>())
                        .merge(address, endpoint, (first, second) -> ready ? second : first);
            }
        }
        List<EndpointSlice> slices = new ArrayList<>();
        // By hash rather than position, so that no endpoint moves between slices and is briefly in neither.
        groups.forEach((shape, endpoints) -> endpoints.values().stream()
                .collect(Collectors.groupingBy(endpoint -> endpoints.size() <= MAX_ENDPOINTS_PER_SLICE
                        ? 0
                        : 1 + Math.floorMod(endpoint.getAddresses().hashCode(), SLICES_OF_LARGE_GROUP)))
                .forEach((part, members) -> slices.add(slice(service.getMetadata(), shape, part, members))));
        return slices;
    }

    private boolean isOffered(Instance instance) {
        return instance.status().isHealthy()
                || (source.protection().active() && instance.status() == InstanceStatus.DOWN);
    }

    private EndpointSlice slice(ObjectMeta service, Shape shape, int part, List<Endpoint> endpoints) {
        String name = service.getName() + "-"
                + Names.digest(service.getUid() + shape.addressType() + shape.ports() + part);
        ObjectMeta metadata = new ObjectMetaBuilder(ownership.mark(service.getNamespace(), name, source.service()))
                .addToLabels(ServiceCaches.SERVICE_NAME, service.getName())
                .addToLabels("endpointslice.kubernetes.io/managed-by", "controller.roster.dev")
                .withOwnerReferences(new OwnerReferenceBuilder().withApiVersion("v1").withKind("Service")
                        .withName(service.getName()).withUid(service.getUid()).build())
                .build();
        return new EndpointSliceBuilder().withMetadata(metadata).withAddressType(shape.addressType())
                .withEndpoints(endpoints)
                .withPorts(
                        shape.ports().entrySet().stream().map(port -> new EndpointPortBuilder().withName(port.getKey())
                                .withPort(port.getValue()).withProtocol("TCP").build()).toList())
                .build();
    }

    private List<String> addresses(String host, List<EndpointSlice> current) {
        try {
            List<String> usable = lookUp(host)
                    .filter(address -> !address.isLoopbackAddress() && !address.isAnyLocalAddress()
                            && !address.isLinkLocalAddress() && !address.isMulticastAddress())
                    .map(ImportedService::canonical).toList();
            if (usable.isEmpty()) {
                problems.add("Kubernetes does not accept " + host + " as an endpoint; register a routable address");
            }
            return usable;
        } catch (UnknownHostException e) {
            problems.add("cannot resolve " + host + "; its last addresses are kept");
            String digest = Names.digest(host);
            return current.stream()
                    .flatMap(slice -> requireNonNullElse(slice.getEndpoints(), List.<Endpoint>of()).stream())
                    .filter(endpoint -> digest.equals(endpoint.getHostname()))
                    .flatMap(endpoint -> endpoint.getAddresses().stream()).toList();
        }
    }

    private Stream<InetAddress> lookUp(String host) throws UnknownHostException {
        try {
            return Stream.of(InetAddress.ofLiteral(host));
        } catch (IllegalArgumentException _) {
            usesDns = true;
            return Stream.of(resolver.resolve(host));
        }
    }

    /** Kubernetes wants IPv6 addresses as in RFC 5952, with the first longest run of zeros left out. */
    private static String canonical(InetAddress address) {
        String text = address.getHostAddress().replaceFirst("%.*", "");
        for (int zeros = 7; zeros > 1 && text.contains(":") && !text.contains("::"); zeros--) {
            text = text.replaceFirst("(^|:)0(:0){" + (zeros - 1) + "}(:|$)", "::");
        }
        return text;
    }
}
