package dev.roster.api.security;

import org.jspecify.annotations.Nullable;

/**
 * How much a namespace may have; null is no limit of its own. What there is beyond a new limit stays.
 *
 * @param instances most instances of all its services together, counted now and then
 * @param items most items of configuration
 * @param streams most streams that follow something in it, at each member
 * @param requests most requests for something in it that are worked on at the same time, at each member
 * @param keys most keys of all its trees together
 * @param keyBytes most bytes of these keys and their values
 */
public record Quota(@Nullable Integer instances, @Nullable Integer items, @Nullable Integer streams,
        @Nullable Integer requests, @Nullable Integer keys, @Nullable Long keyBytes) {

    /** Makes a quota that does not limit keys. */
    public Quota(@Nullable Integer instances, @Nullable Integer items, @Nullable Integer streams,
            @Nullable Integer requests) {
        this(instances, items, streams, requests, null, null);
    }
}
