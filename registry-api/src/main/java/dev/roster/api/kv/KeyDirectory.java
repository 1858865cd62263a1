package dev.roster.api.kv;

/**
 * All keys of a listing that share a prefix up to the next delimiter.
 *
 * @param prefix the common prefix, the delimiter included
 * @param count how many they are, at any depth
 * @param modRevision the last revision that wrote one of them
 */
public record KeyDirectory(String prefix, long count, long modRevision) {}
