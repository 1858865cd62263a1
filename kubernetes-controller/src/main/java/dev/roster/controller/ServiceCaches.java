package dev.roster.controller;

import io.fabric8.kubernetes.api.model.Service;
import io.fabric8.kubernetes.api.model.discovery.v1.EndpointSlice;
import io.fabric8.kubernetes.client.KubernetesClient;
import java.util.List;
import java.util.Optional;

/** The Services and EndpointSlices of a namespace, which export and import share. */
record ServiceCaches(String namespace, ResourceCache<Service> services, ResourceCache<EndpointSlice> slices) {
    static final String SERVICE_NAME = "kubernetes.io/service-name";

    static ServiceCaches of(SyncContext context, String namespace) {
        KubernetesClient client = context.kubernetes();
        var slices = context.cache("EndpointSlices", namespace,
                client.resources(EndpointSlice.class).inNamespace(namespace));
        slices.addIndex(SERVICE_NAME, ServiceCaches::serviceName);
        return new ServiceCaches(namespace,
                context.cache("Services", namespace, client.services().inNamespace(namespace)),
                slices);
    }

    static Optional<String> serviceName(EndpointSlice slice) {
        return Optional.ofNullable(slice.getMetadata().getLabels().get(SERVICE_NAME));
    }

    List<EndpointSlice> slicesOf(String service) {
        return slices.byIndex(SERVICE_NAME, service);
    }

    boolean isLoaded() {
        return services.isLoaded() && slices.isLoaded();
    }

    void whenLoaded(Runnable task) {
        services.whenLoaded(() -> slices.whenLoaded(task));
    }
}
