package dev.roster.server.registry.instance;

/**
 * A health indicator that an unhealthy instance reports as failing.
 *
 * @param name visible to the service's readers
 * @param message masked by the caller, possibly empty; for the service's editors only
 */
public record FailingIndicator(String name, String message) {}
