package dev.roster.server.store.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskReliefTest {
    private static final long MIB = 1 << 20;

    private CompletableFuture<?> compaction = CompletableFuture.completedFuture(null);
    private long files = 200 * MIB;
    private int snapshots;
    private final DiskRelief relief = new DiskRelief(() -> files, bytes -> bytes < 30 * MIB, () -> compaction,
            () -> snapshots++);

    @Test
    void asksForASnapshotIfItFitsAndFreesASegment() {
        relief.look(60 * MIB, 0);
        files = 40 * MIB;
        relief.look(20 * MIB, 0);
        assertThat(snapshots).isZero();

        files = 79 * MIB;
        relief.look(20 * MIB, 0);
        assertThat(snapshots).isOne();
    }

    @Test
    void pausesUnlessTheStateShrinks() {
        relief.look(20 * MIB, 0);
        relief.look(20 * MIB, DiskRelief.PAUSE.toNanos() - 1);
        assertThat(snapshots).isOne();

        relief.look(29 * MIB, 0);
        relief.look(20 * MIB, 0);
        relief.look(3 * MIB, DiskRelief.PAUSE.toNanos());
        assertThat(snapshots).isEqualTo(3);
    }

    @Test
    void triesAgainIfTheHistoryWasNotDropped() {
        compaction = CompletableFuture.failedFuture(new IllegalStateException("no leader"));
        relief.look(10 * MIB, 0);
        assertThat(snapshots).isZero();

        compaction = CompletableFuture.completedFuture(null);
        relief.look(10 * MIB, 0);
        assertThat(snapshots).isOne();
    }
}
