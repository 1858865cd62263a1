package dev.roster.server.kv.etcd2;

import java.time.Duration;
import java.time.Instant;
import org.jspecify.annotations.Nullable;

/**
 * A file or a directory.
 *
 * @param path where it is
 * @param directory whether it is a directory
 * @param value what a file holds; null for a directory, and for a file that is gone
 * @param created index of the change that made it
 * @param modified index of its last change
 * @param expiry null if it stays until it is deleted
 */
public record Node(NodePath path, boolean directory, @Nullable String value, long created, long modified,
        @Nullable Expiry expiry) {

    static final Node ROOT = new Node(NodePath.ROOT, true, null, 0, 0, null);

    /**
     * When a node expires.
     *
     * @param at the expiry time, by the receiving member's clock
     * @param ttl the requested TTL
     */
    public record Expiry(Instant at, Duration ttl) {}

    Node withValue(@Nullable String other) {
        return new Node(path, directory, other, created, modified, expiry);
    }
}
