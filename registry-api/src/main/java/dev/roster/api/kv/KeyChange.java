package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * What a revision did to a key.
 *
 * @param namespace namespace of the key
 * @param key in {@link KeyText} encoding
 * @param revision the revision
 * @param entry the key as it was then, null if it was deleted
 */
public record KeyChange(String namespace, String key, long revision, @Nullable KeyEntry entry) {}
