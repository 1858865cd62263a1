package dev.roster.spring.grpc;

import org.jspecify.annotations.Nullable;
import org.springframework.cloud.client.ServiceInstance;

/** Identifies an instance across its changes. One in a lane has another service, and may have the id of one in the baseline. */
record InstanceKey(@Nullable String service, @Nullable String id) {

    static InstanceKey of(ServiceInstance instance) {
        return new InstanceKey(instance.getServiceId(), instance.getInstanceId());
    }
}
