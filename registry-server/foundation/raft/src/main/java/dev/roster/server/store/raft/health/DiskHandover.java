package dev.roster.server.store.raft.health;

import dev.roster.server.store.raft.LogMetrics;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.disk.RecentSyncs;
import dev.roster.server.store.raft.membership.MembershipRelay;
import java.time.Duration;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Has a leader whose disk is nearly full, or much slower than a voter's, hand over. Used by one thread. */
public final class DiskHandover {

    private static final Logger LOG = LoggerFactory.getLogger(DiskHandover.class);

    /** A disk is slow when fewer than this many syncs fit into an election timeout. */
    private static final int SYNCS_PER_TIMEOUT = 4;
    private static final Duration SLOW_DISK_RETRY = Duration.ofSeconds(30);

    private final DiskWatch disk;
    private final RecentSyncs syncs;
    private final MembershipRelay members;
    private final Duration slowSync;
    private final LogMetrics metrics;
    private final LongSupplier nanoTime;
    private long notBefore;

    public DiskHandover(DiskWatch disk, RecentSyncs syncs, MembershipRelay members, Duration electionTimeout,
            LogMetrics metrics, LongSupplier nanoTime) {
        this.disk = disk;
        this.syncs = syncs;
        this.members = members;
        this.slowSync = electionTimeout.dividedBy(SYNCS_PER_TIMEOUT);
        this.metrics = metrics;
        this.nanoTime = nanoTime;
        this.notBefore = nanoTime.getAsLong();
    }

    /** Call a few times a second while this member leads. */
    public void look() {
        if (disk.asksForAnotherLeader()) {
            toVoterWithRoom();
        }
        Duration fastest = syncs.fastest();
        if (nanoTime.getAsLong() - notBefore >= 0 && fastest.compareTo(slowSync) > 0) {
            notBefore = nanoTime.getAsLong() + SLOW_DISK_RETRY.toNanos();
            toFasterVoter(fastest);
        }
    }

    private void toVoterWithRoom() {
        LOG.warn("This member is the leader and is low on disk space: transferring leadership");
        var _ = members.handOver().handle((took, error) -> error == null && took).thenAccept(took -> {
            metrics.recordHandOver(took);
            if (!took) {
                LOG.warn("No other voter with enough disk space took over");
            }
        });
    }

    /** Every write waits for the leader's disk, but only for the fastest of the followers'. */
    private void toFasterVoter(Duration sync) {
        var _ = members.handOverToFaster().thenAccept(took -> {
            if (took) {
                LOG.warn("This member has handed leadership over, because its syncs take {} ms or more. Check its disk",
                        sync.toMillis());
            }
        });
    }
}
