package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * Names what is watched: one key, or all that begin alike, whether or not they exist yet.
 *
 * @param namespace namespace; null means {@code default}
 * @param key as {@link KeyText} spells it
 * @param prefix in place of {@code key}; empty for all keys
 */
public record KeyTarget(@Nullable String namespace, @Nullable String key, @Nullable String prefix) {}
