package dev.roster.api.config;

import org.jspecify.annotations.Nullable;

/**
 * The adoption of one version by applications.
 *
 * @param version the version, 0 for none
 * @param clients how many use it
 * @param fetched for how many it is the last fetched version
 * @param failed how many of these report errors
 * @param unhealthy how many of those that use it are unhealthy, according to their own reports or the registry
 * @param applied how many of those that use it report no errors, do not wait for a restart, and override no property
 *     that it changed
 * @param states the states of those that use it without errors; null in a timeline
 */
public record AdoptedVersion(long version, int clients, int fetched, int failed, int unhealthy,
        @Nullable Integer applied, @Nullable ClientStates states) {

    /** Creates counts without states. */
    public AdoptedVersion(long version, int clients, int fetched, int failed, int unhealthy) {
        this(version, clients, fetched, failed, unhealthy, null, null);
    }
}
