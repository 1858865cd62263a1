package dev.roster.controller;

import static java.util.Objects.requireNonNullElse;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.fabric8.kubernetes.api.model.ObjectReference;
import io.fabric8.kubernetes.api.model.Pod;
import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.Endpoint;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The Services and EndpointSlices of a namespace, which export and import share, and the versions of its pods. */
record ServiceCaches(String namespace, ResourceCache<Service> services, ResourceCache<EndpointSlice> slices,
        ResourceCache<Pod> pods) {
    static final String SERVICE_NAME = "kubernetes.io/service-name";
    private static final String POD = "pod";

    static ServiceCaches of(SyncContext context, String namespace) {
        var slices = context.cache(EndpointSlice.class, namespace, "", slice -> slice);
        slices.addIndex(SERVICE_NAME, slice -> serviceName(slice).stream());
        slices.addIndex(POD, slice -> requireNonNullElse(slice.getEndpoints(), List.<Endpoint>of()).stream()
                .flatMap(endpoint -> Stream.ofNullable(endpoint.getTargetRef()))
                .flatMap(target -> Stream.ofNullable(target.getName())));
        return new ServiceCaches(namespace, context.cache(Service.class, namespace, "", service -> service), slices,
                context.cache(Pod.class, namespace, ExportedEndpoint.VERSION, ServiceCaches::versionOnly));
    }

    private static Pod versionOnly(Pod pod) {
        ObjectMeta metadata = new ObjectMeta();
        metadata.setName(pod.getMetadata().getName());
        metadata.setUid(pod.getMetadata().getUid());
        metadata.setLabels(Map.of(ExportedEndpoint.VERSION,
                pod.getMetadata().getLabels().getOrDefault(ExportedEndpoint.VERSION, "").intern()));
        pod.setMetadata(metadata);
        return pod;
    }

    static Optional<String> serviceName(EndpointSlice slice) {
        return Optional.ofNullable(slice.getMetadata().getLabels().get(SERVICE_NAME));
    }

    List<EndpointSlice> slicesOf(String service) {
        return slices.byIndex(SERVICE_NAME, service);
    }

    List<EndpointSlice> slicesOf(Pod pod) {
        return slices.byIndex(POD, pod.getMetadata().getName());
    }

    /** Returns the version label of an endpoint's pod: empty if it has none, null while the pods are not known. */
    @Nullable
    String podVersion(Endpoint endpoint) {
        ObjectReference target = endpoint.getTargetRef();
        return target == null || !pods.isLoaded()
                ? null
                : pods.find(target.getName()).map(Pod::getMetadata)
                        .filter(pod -> target.getUid() == null || target.getUid().equals(pod.getUid()))
                        .map(pod -> pod.getLabels().get(ExportedEndpoint.VERSION)).orElse("");
    }

    /** Pods do not count: without the right to watch them, only versions are missing. */
    boolean isLoaded() {
        return services.isLoaded() && slices.isLoaded();
    }

    void whenLoaded(Runnable task) {
        services.whenLoaded(() -> slices.whenLoaded(task));
    }
}
