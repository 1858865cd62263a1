package dev.roster.api.flags;

import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A feature flag and what is known of its use.
 *
 * @param set its flag set, which is the item {@code roster.flags.<set>}
 * @param key its name in the set
 * @param enabled false if callers get the default in their code
 * @param type {@code boolean}, {@code string}, {@code number} or {@code object}
 * @param defaultVariant served when no rule matches; null for the default in the caller's code
 * @param targeted whether a targeting rule is in effect
 * @param owner from its metadata
 * @param description from its metadata
 * @param changedAt when its state, variants or rules last changed
 * @param lastUsedAt its last evaluation, up to an hour too early; null if none was reported
 * @param stale why it can probably be removed; null if it is not stale
 */
public record FeatureFlag(String set, String key, boolean enabled, String type, @Nullable String defaultVariant,
        boolean targeted, @Nullable String owner, @Nullable String description, Instant changedAt,
        @Nullable Instant lastUsedAt, @Nullable Staleness stale) {

    /** Why a flag is stale; on the wire in lower case. */
    public enum Staleness {
        /** The date in its metadata {@code expires} has passed. */
        EXPIRED,
        /** No evaluation was reported for 30 days. */
        UNUSED,
        /** It has been disabled or without a rule, and unchanged, for 30 days. */
        CONSTANT
    }
}
