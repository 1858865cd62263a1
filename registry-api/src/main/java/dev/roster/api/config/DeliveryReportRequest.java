package dev.roster.api.config;

import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * An application's report on all items that it watches in a namespace.
 *
 * @param application its name, up to 128 characters, null if not specified
 * @param healthy whether the application is healthy; null if unknown, which counts as healthy
 * @param items 1 to 100, each once
 * @param service the service that it is registered as in this namespace, null if none
 * @param instance its id in that service, null if it is not registered
 */
public record DeliveryReportRequest(@Nullable String application, @Nullable Boolean healthy,
        @Nullable List<ItemDeliveryRequest> items, @Nullable String service, @Nullable String instance) {

    /** Creates a report that names no registered instance. */
    public DeliveryReportRequest(@Nullable String application, @Nullable Boolean healthy,
            @Nullable List<ItemDeliveryRequest> items) {
        this(application, healthy, items, null, null);
    }
}
