package dev.roster.server.store.raft.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

class DiskReliefTest {
    private static final long MIB = 1 << 20;

    private CompletableFuture<?> compaction = CompletableFuture.completedFuture(null);
    private int snapshots;
    private final DiskRelief relief = new DiskRelief(bytes -> bytes < 30 * MIB, () -> compaction, () -> snapshots++);

    @Test
    void asksForOneSnapshotOnceAShrunkenStateFitsANearlyFullDisk() {
        relief.look(20 * MIB, false);
        relief.look(150 * MIB, false);
        relief.look(60 * MIB, false);
        relief.look(10 * MIB, true);
        assertThat(snapshots).isZero();

        relief.look(10 * MIB, false);
        relief.look(10 * MIB, false);
        assertThat(snapshots).isOne();
    }

    @Test
    void triesAgainIfTheHistoryWasNotDropped() {
        compaction = CompletableFuture.failedFuture(new IllegalStateException("no leader"));
        relief.look(150 * MIB, false);
        relief.look(10 * MIB, false);
        assertThat(snapshots).isZero();

        compaction = CompletableFuture.completedFuture(null);
        relief.look(10 * MIB, false);
        assertThat(snapshots).isOne();
    }
}
