package dev.roster.server.store.state;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.server.backup.Backups;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ScratchStoreTest {

    private record Shown(List<Object> all) implements BackupReader.Sink {
        @Override
        public void lease(LeaseId id, Duration ttl) {
            all.add(new Lease(id, ttl));
        }

        @Override
        public void key(KeyValue key) {
            all.add(key);
        }
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 5000, Long.MAX_VALUE})
    void showsWhatWasTakenWithWhateverRoom(long room) throws IOException {
        try (LocalStore local = new LocalStore()) {
            for (int lease = 3; lease > 0; lease--) {
                Outcome.await(local.store.grant(new GrantLease(new LeaseId(lease), Duration.ofSeconds(30L * lease))));
            }
            for (int write = 0; write < 300; write++) {
                Outcome.await(local.store.commit(Txn.of(new PutKey(Key.of("k" + write % 200), Value.of("v" + write),
                        write % 4 == 0 ? LeaseId.NONE : new LeaseId(write % 4)))));
            }
            Backups.Backup backup = new Backups(local.store,
                    () -> new ClusterState(null, "a", "a", 1, 0, List.of(), 1, true), local.clock).begin();
            ByteArrayOutputStream file = new ByteArrayOutputStream();
            backup.writeTo(file);
            Shown taken = new Shown(new ArrayList<>());
            backup.show(taken);
            Shown restored = new Shown(new ArrayList<>());

            ScratchStore.restore(new DataInputStream(new ByteArrayInputStream(file.toByteArray())),
                    new BackupReader.BackupHeader("", new Revision(backup.revision()), backup.time()), restored, room);

            assertThat(restored.all()).hasSize(203).isEqualTo(taken.all());
        }
    }
}
