package dev.roster.api.registry;

/** The ways in which a service is not fully healthy, most severe first. */
public enum ConcernKind {
    /** Instances are meant to serve, and none is able to. */
    NONE_UP,
    /** So few are healthy that callers also get the failed instances. */
    PROTECTED,
    /** Some instances are down. */
    DOWN,
    /** Some instances change status so often that they get no traffic until they are stable. */
    FLAPPING,
    /** None serves yet; some are starting. */
    STARTING,
    /** Some instances are ready, but degraded. */
    WARNING,
    /** It has no instance, but is defined, is called or has had one. */
    NO_INSTANCE,
    /** Some instances are on a host in maintenance. */
    MAINTENANCE,
    /** Some instances were taken out of service. */
    OUT_OF_SERVICE,
    /** Some instances are draining. */
    DRAINING,
    /** An operator has overridden the weight of some instances, or marked them as healthy. */
    OVERRIDDEN
}
