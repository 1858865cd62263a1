package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;

import dev.roster.api.registry.Instance;
import dev.roster.api.registry.InstanceOverride;
import dev.roster.api.registry.InstanceRegistration;
import dev.roster.api.registry.InstanceStatus;
import dev.roster.api.registry.StatusSource;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointConditions;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointPort;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.informers.cache.Cache;
import java.net.InetAddress;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** One endpoint of an exported Service, and how it maps to an instance. */
record ExportedEndpoint(String cluster, Service service, Endpoint endpoint, EndpointPort port,
        List<EndpointPort> ports) {
    static final String CLUSTER = "kubernetes.cluster";
    static final String NAMESPACE = "kubernetes.namespace";
    static final String SERVICE = "kubernetes.service";
    static final String VERSION = "app.kubernetes.io/version";
    private static final String POD = "kubernetes.pod";
    /** The status as registered. An instance's own field also reflects overrides, maintenance and flapping. */
    private static final String STATUS = "kubernetes.status";
    private static final String PORT_ANNOTATION = "roster.dev/port";
    private static final int MAX_LABELS = 50;
    private static final int MAX_LABEL_NAME = 63;
    private static final int MAX_PORTS = 16;

    /**
     * @param problems gets the reasons why endpoints are left out
     * @throws SyncException if it is not known which endpoints are meant
     */
    @SuppressWarnings("MixedMutabilityReturnType")
    static List<ExportedEndpoint> of(String cluster, Service service, List<EndpointSlice> slices,
            Consumer<String> problems) {
        String subject = "Service " + Cache.metaNamespaceKeyFunc(service);
        if ("ExternalName".equals(service.getSpec().getType())) {
            problems.accept(subject + " is of type ExternalName, which has no endpoints; register "
                    + service.getSpec().getExternalName() + " in Roster instead");
            return List.of();
        }
        String main = mainPort(service);
        List<ExportedEndpoint> result = new ArrayList<>();
        for (EndpointSlice slice : slices) {
            if (Ownership.isImported(slice) || isSecondFamily(service, slice)) {
                continue;
            }
            List<EndpointPort> ports = requireNonNullElse(slice.getPorts(), List.<EndpointPort>of()).stream()
                    .filter(port -> port.getPort() != null && isTcp(port.getProtocol())).toList();
            List<Endpoint> endpoints = requireNonNullElse(slice.getEndpoints(), List.of());
            Optional<EndpointPort> port = ports.stream()
                    .filter(one -> main.equals(requireNonNullElse(one.getName(), ""))).findFirst();
            if (port.isPresent()) {
                endpoints.forEach(one -> result.add(new ExportedEndpoint(cluster, service, one, port.get(), ports)));
            } else if (!endpoints.isEmpty()) {
                problems.accept(subject + " has endpoints without its port" + (main.isEmpty() ? "" : " '" + main + "'")
                        + "; correct that port's targetPort, or choose another with the annotation " + PORT_ANNOTATION);
            }
        }
        return result;
    }

    /** A dual-stack Service lists each pod once for each address family. */
    private static boolean isSecondFamily(Service service, EndpointSlice slice) {
        return !service.getSpec().getSelector().isEmpty()
                && service.getSpec().getIpFamilies().indexOf(slice.getAddressType()) > 0;
    }

    private static String mainPort(Service service) {
        String chosen = service.getMetadata().getAnnotations().get(PORT_ANNOTATION);
        return service.getSpec().getPorts().stream().filter(port -> isTcp(port.getProtocol()))
                .filter(port -> chosen == null || chosen.equals(port.getName())
                        || chosen.equals(port.getPort().toString()))
                .map(port -> requireNonNullElse(port.getName(), "")).findFirst()
                .orElseThrow(() -> new SyncException("Service " + Cache.metaNamespaceKeyFunc(service)
                        + " has no TCP port"
                        + (chosen == null ? "" : " '" + chosen + "'; correct the annotation " + PORT_ANNOTATION)));
    }

    private static boolean isTcp(@Nullable String protocol) {
        return protocol == null || protocol.equals("TCP");
    }

    static boolean isOwned(Instance instance, String cluster) {
        return instance.ttl() == null && cluster.equals(instance.metadata().get(CLUSTER))
                && instance.id().startsWith(cluster + ":");
    }

    String id() {
        return cluster + ":" + address() + ":" + port.getPort();
    }

    /** Unlike the id, this differs for a later pod with the same address. */
    String incarnation() {
        return id() + (endpoint.getTargetRef() == null ? "" : "/" + endpoint.getTargetRef().getUid());
    }

    private String address() {
        return endpoint.getAddresses().getFirst();
    }

    private Optional<String> pod() {
        return Optional.ofNullable(endpoint.getTargetRef()).map(target -> target.getName());
    }

    boolean isTerminating() {
        return endpoint.getConditions() != null && Objects.equals(endpoint.getConditions().getTerminating(), true);
    }

    /** Kubernetes counts a missing condition as true. With publishNotReadyAddresses only 'serving' shows the probe. */
    boolean isReady() {
        EndpointConditions conditions = endpoint.getConditions();
        return conditions == null || (!isTerminating() && requireNonNullElse(conditions.getReady(), true)
                && requireNonNullElse(conditions.getServing(), true));
    }

    /** Whether an instance that has registered itself is this endpoint. */
    boolean isSameProcess(Instance instance) {
        String host = instance.host();
        return (hasAddress(host) || pod().filter(name -> host.equals(name) || host.startsWith(name + ".")).isPresent())
                && ports.stream().anyMatch(one -> one.getPort() == instance.port());
    }

    private boolean hasAddress(String host) {
        // Java and Kubernetes write IPv6 addresses differently.
        return (host.contains(":") && address().contains(":"))
                ? InetAddress.ofLiteral(host.replaceFirst("%.*", "")).equals(InetAddress.ofLiteral(address()))
                : host.equals(address());
    }

    /**
     * Returns what has to be registered, or nothing if the current instance is right.
     *
     * @param podVersion see {@link ServiceCaches#podVersion}
     */
    Optional<InstanceRegistration> change(@Nullable Instance current, @Nullable String podVersion) {
        InstanceStatus status = status(current);
        String version = emptyToNull(version(current, podVersion));
        Map<String, String> metadata = metadata(status, version);
        Map<String, Integer> named = ports.stream().filter(one -> one.getName() != null && !one.getName().isEmpty())
                .sorted(Comparator.comparing(EndpointPort::getName)).limit(MAX_PORTS)
                .collect(Collectors.toMap(EndpointPort::getName, EndpointPort::getPort));
        boolean secure = isSecure();
        String zone = emptyToNull(endpoint.getZone());
        if (current != null && current.secure() == secure && current.ports().equals(named)
                && Objects.equals(current.zone(), zone) && Objects.equals(current.version(), version)
                && (current.statusSource() != StatusSource.REGISTERED || current.status() == status)
                && current.metadata().equals(withOverride(metadata, current))) {
            return Optional.empty();
        }
        return Optional
                .of(new InstanceRegistration(address(), port.getPort(), secure, named, true, null, status, zone, null,
                        version, null, null, metadata, null));
    }

    /** Also knows Istio's convention of naming ports {@code <protocol>-<suffix>}. */
    private boolean isSecure() {
        return requireNonNullElse(port.getAppProtocol(), "").matches("(?i)https|kubernetes.io/wss")
                || requireNonNullElse(port.getName(), "").matches("https(-.*)?");
    }

    /** A Service's label changes before its pods do, so it counts only for endpoints that are not pods. */
    private @Nullable String version(@Nullable Instance current, @Nullable String podVersion) {
        if (endpoint.getTargetRef() == null || !"Pod".equals(endpoint.getTargetRef().getKind())) {
            return service.getMetadata().getLabels().get(VERSION);
        }
        // A deleted pod is gone a moment before its endpoint.
        boolean unknown = podVersion == null || (podVersion.isEmpty() && isTerminating());
        return unknown && current != null && pod().equals(Optional.ofNullable(current.metadata().get(POD)))
                ? current.version()
                : podVersion;
    }

    private InstanceStatus status(@Nullable Instance current) {
        if (isTerminating()) {
            return InstanceStatus.DRAINING;
        }
        if (isReady()) {
            return InstanceStatus.UP;
        }
        return current == null || "starting".equals(current.metadata().get(STATUS))
                ? InstanceStatus.STARTING
                : InstanceStatus.DOWN;
    }

    private Map<String, String> metadata(InstanceStatus status, @Nullable String version) {
        Map<String, String> metadata = new HashMap<>();
        service.getMetadata().getLabels().entrySet().stream()
                .filter(label -> label.getKey().length() <= MAX_LABEL_NAME && !label.getKey().startsWith("roster."))
                .sorted(Map.Entry.comparingByKey()).limit(MAX_LABELS)
                .forEach(label -> metadata.put(label.getKey(), label.getValue()));
        metadata.compute(VERSION, (_, _) -> version);
        metadata.put(CLUSTER, cluster);
        metadata.put(NAMESPACE, service.getMetadata().getNamespace());
        metadata.put(SERVICE, service.getMetadata().getName());
        metadata.put(STATUS, status.name().toLowerCase(Locale.ROOT));
        pod().ifPresent(name -> metadata.put(POD, name));
        return metadata;
    }

    private static Map<String, String> withOverride(Map<String, String> metadata, Instance instance) {
        Map<String, String> shown = new HashMap<>(metadata);
        Optional.ofNullable(instance.override()).map(InstanceOverride::metadata).ifPresent(shown::putAll);
        return shown;
    }

    private static @Nullable String emptyToNull(@Nullable String text) {
        return text == null || text.isEmpty() ? null : text;
    }
}
