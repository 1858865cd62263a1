package dev.roster.server.registry;

import dev.roster.server.registry.instance.InstanceStatus;
import java.util.Collection;

/**
 * The protection threshold, as in Nacos: if too many instances fail at once, lookups return the failed ones too. The
 * checks are then more likely wrong than the instances, and the few that are left could not bear the traffic. Instances
 * that are not meant to serve do not count.
 *
 * @param threshold share of healthy instances below which protection is active, 0 to 1; 0 means never
 * @param healthy how many instances are healthy
 * @param serving how many are meant to serve, healthy or not
 */
public record Protection(double threshold, int healthy, int serving) {

    /**
     * Counts the instances of a service, except failover instances, which say nothing about local checks, and
     * unhealthy records, which callers never get.
     */
    public static Protection of(ServiceDefinition definition, Collection<RegisteredInstance> instances) {
        int healthy = 0;
        int serving = 0;
        for (RegisteredInstance instance : instances) {
            if (FailoverInstances.isStandIn(instance) || instance.isUnhealthy()) {
                continue;
            }
            InstanceStatus status = instance.status();
            healthy += status.isHealthy() ? 1 : 0;
            serving += status.isMeantToServe() ? 1 : 0;
        }
        return new Protection(definition.protectionThreshold(), healthy, serving);
    }

    /** Returns whether callers may be sent to an instance of this status. */
    public boolean lets(InstanceStatus status) {
        return isActive() ? status.isMeantToServe() : status.isHealthy();
    }

    /** Returns whether lookups return all instances that are meant to serve. */
    public boolean isActive() {
        return healthy < threshold * serving;
    }
}
