package dev.roster.server.upgrade;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.backup.schedule.Disk;
import dev.roster.server.backup.schedule.LocalBackups;
import dev.roster.server.backup.schedule.StagingDirectory;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.ForwardingStore;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class StartingVersionTest {
    @TempDir
    private Path data;
    private final LocalStore local = new LocalStore(DataVersion.FIRST);
    private final List<String> refusals = new ArrayList<>();

    @AfterEach
    void close() {
        local.close();
    }

    private boolean reachBeside(DataVersion otherMember) {
        ClusterView cluster = () -> new ClusterState(null, "a", "a", 1, 0, List.of(),
                local.store.dataVersion().number(), true);
        UpgradeBackup backup = new UpgradeBackup(new LocalBackups(new Backups(local.store, cluster, local.clock),
                new StagingDirectory(data, Disk.UNGUARDED, null), () -> 1, data));
        return new StartingVersion(new ForwardingStore(local.store) {
            @Override
            public CompletableFuture<Void> agreeOn(DataVersion version, boolean withoutSilent) {
                return version.isAfter(otherMember)
                        ? CompletableFuture.failedFuture(new DataVersionUnknownException(version, List.of("b")))
                        : super.agreeOn(version, withoutSilent);
            }
        }, backup, refusals::add).reach();
    }

    private void storeSomething() {
        Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("k"), Value.EMPTY))));
    }

    @Test
    void aNewClusterGetsTheNewest() {
        assertThat(reachBeside(DataVersion.NEWEST)).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.NEWEST);
    }

    @Test
    void aNewClusterWithAMemberOfThePreviousReleaseGetsThatOne() {
        assertThat(reachBeside(DataVersion.PREVIOUS)).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.PREVIOUS);
        assertThat(refusals).isEmpty();
        assertThat(data).isEmptyDirectory();
    }

    @Test
    void oldDataIsSavedAndStaysOpenToThePreviousRelease() throws IOException {
        storeSomething();

        assertThat(reachBeside(DataVersion.NEWEST)).isTrue();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.PREVIOUS);
        assertThat(BackupFile.check(data.resolve(UpgradeBackup.FILE_OF_OLDER_DATA)).contents().dataVersion())
                .isEqualTo(DataVersion.FIRST);
    }

    @Test
    void anOlderMemberStopsThisOne() {
        storeSomething();

        assertThat(reachBeside(new DataVersion(6))).isFalse();
        assertThat(local.store.dataVersion()).isEqualTo(DataVersion.FIRST);
        assertThat(refusals).singleElement().asString().contains("an older one: b.", "Stop all members");
    }
}
