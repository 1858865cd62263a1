package dev.roster.server.protocol.etcd.v3.admin;

import static dev.roster.server.security.SecurityFixture.ADMIN;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.ByteString;
import com.google.protobuf.Message;
import dev.roster.etcd.SnapshotResponse;
import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.Callers;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.Role;
import dev.roster.server.security.SecurityFixture;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CancellationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class SnapshotServiceTest {
    private final SecurityFixture fixture = new SecurityFixture();
    private final List<SnapshotResponse> pieces = new ArrayList<>();
    private final Path directory;
    private final SnapshotService snapshots;
    private long stateBytes;

    SnapshotServiceTest(@TempDir Path directory) {
        ClusterState state = new ClusterState(null, "a", "a", 1, 0, List.of(), 1, true);
        this.directory = directory;
        this.snapshots = new SnapshotService(new Backups(fixture.store, () -> state, fixture), directory,
                () -> stateBytes);
    }

    @Test
    void sendsABackupInPiecesAndThenItsDigest() throws Exception {
        Outcome.await(fixture.store.commit(Txn.of(new PutKey(Key.of("k"), Value.of("x".repeat(100_000))))));

        snapshots.send(ADMIN, this::take);

        byte[] file = ByteString.copyFrom(pieces.stream().map(SnapshotResponse::getBlob).toList()).toByteArray();
        assertThat(pieces.getFirst().getRemainingBytes()).isEqualTo(file.length - 32 * 1024 - 32);
        assertThat(pieces.getLast().getBlob().toByteArray())
                .isEqualTo(MessageDigest.getInstance("SHA-256").digest(Arrays.copyOf(file, file.length - 32)));
        assertThat(directory).isEmptyDirectory();
        assertThat(BackupFile.check(Files.write(directory.resolve("saved"), file)).contents().keys()).isOne();
    }

    @Test
    void sendsOneAtATimeAndClearsUpAfterAClientThatLeaves() {
        assertThatExceptionOfType(CancellationException.class).isThrownBy(() -> snapshots.send(ADMIN, _ -> {
            assertThatThrownBy(() -> snapshots.send(ADMIN, this::take)).hasMessageContaining("another snapshot");
            throw new CancellationException();
        }));

        assertThat(directory).isEmptyDirectory();
        snapshots.send(ADMIN, this::take);
        assertThat(pieces).hasSize(2);
    }

    @Test
    void sendsNothingToAnEditorOrFromADiskWithoutRoom() {
        assertThatThrownBy(() -> snapshots.send(Callers.of(Role.EDITOR), this::take))
                .isInstanceOf(ForbiddenException.class);
        stateBytes = Long.MAX_VALUE;
        assertThatThrownBy(() -> snapshots.send(ADMIN, this::take)).hasMessageContaining("no room for a snapshot");

        assertThat(pieces).isEmpty();
        assertThat(directory).isEmptyDirectory();
    }

    private void take(Message piece) {
        pieces.add((SnapshotResponse) piece);
    }
}
