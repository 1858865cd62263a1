package dev.roster.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.backup.schedule.Disk;
import dev.roster.server.backup.schedule.LocalBackups;
import dev.roster.server.backup.schedule.StagingDirectory;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.security.AuditLog;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class UpgradeFinalizerTest {
    private static final Duration DELAY = Duration.ofSeconds(30);
    private static final ClusterMember UPGRADED = member(true, DataVersion.NEWEST, false, false);
    private static final ClusterMember OLD = member(true, DataVersion.PREVIOUS, false, false);
    private static final ClusterMember DOWN = member(false, null, false, false);

    @TempDir
    private Path data;
    private final LocalStore local = new LocalStore(DataVersion.PREVIOUS);
    private final List<String> audited = new ArrayList<>();
    private final AuditLog audit = new AuditLog(deed -> audited.add(deed.action() + " " + deed.target()), _ -> {});
    private ClusterMember other = UPGRADED;
    private String leader = "a";
    private boolean rollingBack;
    private Disk disk = Disk.UNGUARDED;
    private UpgradeFinalizer finalizer;

    private static ClusterMember member(boolean reachable, DataVersion knows, boolean stalled, boolean replica) {
        return new ClusterMember("b", "127.0.0.1:2", !replica, reachable, null, knows == null ? null : knows.number(),
                stalled, replica);
    }

    @BeforeEach
    void create() {
        ClusterView cluster = () -> new ClusterState(null, "a", leader, 1, 0,
                List.of(new ClusterMember("a", "127.0.0.1:1", true, true, null, DataVersion.NEWEST.number()), other),
                local.store.dataVersion().number(), true);
        StagingDirectory staging = new StagingDirectory(data, (folder, bytes) -> disk.requireRoom(folder, bytes), null);
        finalizer = new UpgradeFinalizer(local.store, cluster,
                new UpgradeBackup(
                        new LocalBackups(new Backups(local.store, cluster, local.clock), staging, () -> 1, data)),
                audit, DELAY,
                () -> rollingBack,
                local.clock);
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("k"), Value.EMPTY))));
    }

    @AfterEach
    void close() {
        local.close();
    }

    private boolean isFinalizedAfter(Duration time) {
        finalizer.round();
        local.clock.advance(time);
        finalizer.round();
        return local.store.dataVersion().equals(DataVersion.NEWEST);
    }

    @Test
    void savesABackupForThePreviousReleaseOnceAllHaveBeenHealthyWithoutABreak() throws IOException {
        for (ClusterMember unwell : List.of(OLD, DOWN, member(true, DataVersion.NEWEST, true, false),
                member(true, DataVersion.PREVIOUS, false, true))) {
            other = UPGRADED;
            assertThat(isFinalizedAfter(DELAY.minusSeconds(1))).isFalse();
            other = unwell;
            assertThat(isFinalizedAfter(DELAY)).as("%s", unwell).isFalse();
        }
        other = UPGRADED;
        leader = "b";
        assertThat(isFinalizedAfter(DELAY)).isFalse();
        assertThat(finalizer.due()).as("a follower knows the time too").isPresent();
        leader = "a";
        rollingBack = true;
        assertThat(isFinalizedAfter(DELAY)).isFalse();
        assertThat(data).isEmptyDirectory();

        rollingBack = false;
        other = member(false, null, false, true);
        assertThat(isFinalizedAfter(DELAY)).as("without a replica that has gone").isTrue();

        var backup = BackupFile.check(data.resolve(UpgradeBackup.FILE)).contents();
        assertThat(backup.dataVersion()).isEqualTo(DataVersion.PREVIOUS);
        assertThat(backup.keys()).isEqualTo(1);
        assertThat(audited).containsExactly("cluster.finalize {backup=a:" + data.resolve(UpgradeBackup.FILE) + "}");
    }

    @Test
    void leavesTheWayBackOpenIfAMemberStopsDuringTheBackup() {
        disk = (_, _) -> other = DOWN;

        assertThat(isFinalizedAfter(DELAY)).isFalse();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void waitsWhileItIsPostponedAlsoIfThatHappensDuringTheBackup() {
        disk = (_, _) -> finalizer.postpone(DELAY.multipliedBy(3));
        assertThat(isFinalizedAfter(DELAY)).isFalse();
        assertThat(data).isEmptyDirectory();

        disk = Disk.UNGUARDED;
        assertThat(isFinalizedAfter(DELAY)).isFalse();
        assertThat(finalizer.due()).contains(local.clock.instant().plus(DELAY.multipliedBy(2)));
        finalizer.postpone(DELAY);
        assertThat(isFinalizedAfter(DELAY.minusSeconds(1))).isFalse();
        assertThat(isFinalizedAfter(Duration.ofSeconds(1))).isTrue();
        assertThat(finalizer.due()).isEmpty();
    }

    @Test
    void goesWithoutABackupOnlyIfItIsToldTo() {
        disk = (_, _) -> {
            throw new IOException("The disk is full");
        };

        assertThat(isFinalizedAfter(DELAY)).isFalse();
        assertThatThrownBy(() -> finalizer.finalizeNow(true, false)).hasMessageContainingAll("is full", "--no-backup");

        assertThat(finalizer.finalizeNow(false, false)).isEmpty();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.NEWEST);
    }

    @Test
    void leavesOutAnUnreachableMemberOnlyIfItIsToldToAndNeverAnOldOne() {
        for (ClusterMember old : List.of(OLD, member(true, DataVersion.PREVIOUS, false, true))) {
            other = old;
            assertThatThrownBy(() -> finalizer.finalizeNow(true, true)).hasMessageContaining("an older release: b");
        }
        other = DOWN;
        assertThatThrownBy(() -> finalizer.finalizeNow(true, false)).hasMessageContainingAll("stalled: b",
                "--skip-unhealthy");
        assertThat(data).isEmptyDirectory();

        assertThat(finalizer.finalizeNow(true, true)).contains(data.resolve(UpgradeBackup.FILE));
        assertThat(finalizer.finalizeNow(true, true)).as("there is nothing left to do").isEmpty();
    }
}
