package dev.roster.api.rollout;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A publication after which the requests of a service began to fail, or with which an instance could not start.
 *
 * @param item the name of the item
 * @param version the version that was published
 * @param service the service whose requests fail
 * @param at when Roster noticed it
 * @param evidence the failures before and after, in English
 * @param undone whether Roster has undone the publication
 * @param notUndoneBecause why it has not, although the namespace has automatic undo, or what the undo has kept;
 *     otherwise null
 * @param atStart whether a start has failed, and not requests
 */
public record ChangeRegression(String item, long version, String service, Instant at, String evidence, boolean undone,
        @Nullable String notUndoneBecause, boolean atStart) {}
