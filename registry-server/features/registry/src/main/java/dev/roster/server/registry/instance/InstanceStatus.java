package dev.roster.server.registry.instance;

import java.util.Locale;

/** Whether an instance should receive traffic. */
public enum InstanceStatus {
    /** Ready for its share of the traffic. */
    UP,
    /** Ready but degraded. */
    WARNING,
    /** Not ready yet. */
    STARTING,
    /** About to leave: finishes running requests and should get no new ones. */
    DRAINING,
    /** Taken out of use on purpose. */
    OUT_OF_SERVICE,
    /** Unable to do its work. */
    DOWN;

    /** Returns whether callers may be sent to it. */
    public boolean isHealthy() {
        return this == UP || this == WARNING;
    }

    /**
     * Returns whether it is meant to take traffic, healthy or not. Starting, draining and out-of-service instances are
     * not: they do not count towards the protection threshold and are not returned under protection.
     */
    public boolean isMeantToServe() {
        return isHealthy() || this == DOWN;
    }

    /** Returns the name as callers write it: in lower case. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
