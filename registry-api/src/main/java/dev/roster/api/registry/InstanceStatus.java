package dev.roster.api.registry;

/** Whether an instance is to be called. */
public enum InstanceStatus {
    /** Ready for its share of the traffic. */
    UP,
    /** Ready, but degraded. */
    WARNING,
    /** Not ready yet. */
    STARTING,
    /** About to stop: finishes requests in progress, and must get no new ones. */
    DRAINING,
    /** Deliberately taken out of service. */
    OUT_OF_SERVICE,
    /** Unable to serve requests. */
    DOWN;

    /** Returns whether callers may be sent to it. */
    public boolean isHealthy() {
        return this == UP || this == WARNING;
    }
}
