package dev.roster.api.security;

import org.jspecify.annotations.Nullable;

/**
 * The quota of a namespace; null means no limit of its own. Existing data above a new limit is kept.
 *
 * @param instances maximum number of instances of all its services together, counted periodically
 * @param items maximum number of configuration items
 * @param streams maximum number of streams that watch something in it, at each member
 * @param requests maximum number of concurrent requests for its resources, at each member
 * @param keys maximum number of keys of all its trees together
 * @param keyBytes maximum bytes of these keys and their values
 */
public record Quota(@Nullable Integer instances, @Nullable Integer items, @Nullable Integer streams,
        @Nullable Integer requests, @Nullable Integer keys, @Nullable Long keyBytes) {

    /** Creates a quota that does not limit keys. */
    public Quota(@Nullable Integer instances, @Nullable Integer items, @Nullable Integer streams,
            @Nullable Integer requests) {
        this(instances, items, streams, requests, null, null);
    }
}
