package dev.roster.api.kv;

import org.jspecify.annotations.Nullable;

/**
 * Says that a key was written.
 *
 * @param key as {@link KeyText} spells it
 * @param revision the revision that wrote it, which is now its entity tag
 * @param version how often it has been written; 1 if it is new
 * @param lease the lease with which it is deleted, null if it has none
 */
public record KeyWritten(String key, long revision, long version, @Nullable String lease) {}
