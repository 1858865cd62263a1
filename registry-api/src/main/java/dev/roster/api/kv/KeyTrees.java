package dev.roster.api.kv;

import java.util.List;

/**
 * The trees of a namespace: each kind of client has its own keys.
 *
 * @param revision the store revision that this shows
 * @param trees every tree, {@code keys} first
 */
public record KeyTrees(long revision, List<KeyTreeSummary> trees) {
    public KeyTrees {
        trees = List.copyOf(trees);
    }

    /**
     * What the caller may read of a tree.
     *
     * @param name such as {@code keys} or {@code etcd-v2}
     * @param writable whether this API changes it, and not only its own clients
     * @param count how many keys it has
     * @param leased how many of them have a lease
     */
    public record KeyTreeSummary(String name, boolean writable, long count, long leased) {}
}
