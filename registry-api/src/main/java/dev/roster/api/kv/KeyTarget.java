package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * Names what is watched: one key, or all keys with a prefix, whether or not they exist yet.
 *
 * @param namespace namespace; null means {@code default}
 * @param key in {@link KeyText} encoding
 * @param prefix in place of {@code key}; empty for all keys
 * @param tree such as {@code consul} or {@code etcd-v2}; null for Roster's own
 */
public record KeyTarget(@Nullable String namespace, @Nullable String key, @Nullable String prefix,
        @Nullable String tree) {
    /** Names keys of Roster's own tree. */
    public KeyTarget(@Nullable String namespace, @Nullable String key, @Nullable String prefix) {
        this(namespace, key, prefix, null);
    }
}
