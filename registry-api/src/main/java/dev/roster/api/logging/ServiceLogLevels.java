package dev.roster.api.logging;

import java.util.List;

/**
 * The temporary log levels of a service and its instances.
 *
 * @param revision the revision that is shown
 * @param settable whether the caller may set one
 * @param instances how many are registered
 * @param accepting the ids of those that accept temporary log levels
 * @param levels the levels that have not expired, oldest first
 */
public record ServiceLogLevels(long revision, boolean settable, int instances, List<String> accepting,
        List<ServiceLogLevel> levels) {
    public ServiceLogLevels {
        accepting = List.copyOf(accepting);
        levels = List.copyOf(levels);
    }
}
