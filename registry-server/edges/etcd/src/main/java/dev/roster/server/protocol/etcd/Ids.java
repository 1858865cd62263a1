package dev.roster.server.protocol.etcd;

import dev.roster.server.cluster.ClusterView.ClusterState;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.UUID;

/**
 * The numeric ids of members and clusters for etcd's clients. They are derived from names, so they are stable and equal
 * on all members. Each is positive and has 16 hexadecimal digits, whether read as signed or unsigned.
 */
public final class Ids {

    private static final long LEAST = 1L << 60;

    private Ids() {}

    /** Returns the id of a member. */
    public static long member(String name) {
        return of("member " + name);
    }

    /** Returns the id of a cluster; a provisional one until its members have found each other. */
    public static long cluster(ClusterState state) {
        return of("cluster " + Objects.toString(state.cluster(), ""));
    }

    private static long of(String name) {
        UUID hash = UUID.nameUUIDFromBytes(name.getBytes(StandardCharsets.UTF_8));
        return ((hash.getMostSignificantBits() ^ hash.getLeastSignificantBits()) >>> 1) | LEAST;
    }
}
