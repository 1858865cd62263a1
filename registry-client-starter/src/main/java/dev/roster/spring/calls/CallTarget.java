package dev.roster.spring.calls;

import dev.roster.spring.discovery.RosterServiceInstance;
import org.jspecify.annotations.Nullable;

/**
 * The instance that a call went to.
 *
 * @param version null if it has none
 */
record CallTarget(String service, String id, @Nullable String version) {

    static CallTarget of(RosterServiceInstance instance) {
        return new CallTarget(instance.getServiceId(), instance.getInstanceId(), instance.labels().version());
    }
}
