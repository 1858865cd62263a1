package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * The result of writing a key.
 *
 * @param key in {@link KeyText} encoding
 * @param revision the revision that wrote it, which is now its entity tag
 * @param version how often it has been written; 1 if it is new
 * @param lease the lease with which it is deleted, null if it has none
 */
public record KeyWritten(String key, long revision, long version, @Nullable String lease) {}
