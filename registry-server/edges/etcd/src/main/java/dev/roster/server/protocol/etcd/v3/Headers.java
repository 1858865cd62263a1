package dev.roster.server.protocol.etcd.v3;

import dev.roster.etcd.HeaderResponse;
import dev.roster.etcd.ResponseHeader;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.protocol.etcd.Ids;
import dev.roster.server.store.Revision;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** Builds response headers: cluster id, member id, term and revision. Thread-safe. */
public final class Headers {

    /** How long term and leader are cached. Querying the cluster costs more than a read. */
    private static final long FRESH_NANOS = Duration.ofMillis(50).toNanos();

    private final ClusterView cluster;
    private final LongSupplier revision;
    private final LongSupplier nanos;
    private volatile @Nullable Seen seen;

    private record Seen(long clusterId, long memberId, long term, boolean hasLeader, long nanos) {}

    /**
     * Creates the headers of a member.
     *
     * @param revision the present one of its replica
     * @param nanos as {@link System#nanoTime}
     */
    public Headers(ClusterView cluster, LongSupplier revision, LongSupplier nanos) {
        this.cluster = cluster;
        this.revision = revision;
        this.nanos = nanos;
    }

    /** Returns the header with the present revision of this member. */
    public ResponseHeader now() {
        return at(revision.getAsLong());
    }

    /** Returns the header with a revision; 0 leaves it out. */
    public ResponseHeader at(long shown) {
        Seen state = state();
        return ResponseHeader.newBuilder().setClusterId(state.clusterId).setMemberId(state.memberId).setRevision(shown)
                .setRaftTerm(state.term).build();
    }

    /** Returns a response with only a header. */
    public HeaderResponse response(Revision shown) {
        return HeaderResponse.newBuilder().setHeader(at(shown.value())).build();
    }

    boolean hasLeader() {
        return state().hasLeader;
    }

    private Seen state() {
        Seen last = seen;
        long now = nanos.getAsLong();
        if (last == null || !last.hasLeader || now - last.nanos > FRESH_NANOS) {
            ClusterState state = cluster.state();
            last = new Seen(Ids.cluster(state), Ids.member(state.member()), state.term(), state.leader() != null, now);
            seen = last;
        }
        return last;
    }
}
