package dev.roster.server.backup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.backup.Restoration.RestoreOutcome;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.cluster.ClusterView.ClusterMember;
import dev.roster.server.cluster.ClusterView.ClusterState;
import dev.roster.server.fixture.LocalStore;
import dev.roster.server.fixture.Restores;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.Command.GrantLease;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files of backups: what is refused and with which words, and how a member begins with one or changes to one. */
class BackupFileTest {

    private static final LeaseId LEASE = new LeaseId(7);

    @TempDir
    private Path folder;
    private final LocalStore source = new LocalStore();
    private final LocalStore target = new LocalStore();
    private long maxBytes = 1L << 30;
    private String leader = "a";
    private final ClusterView cluster = () -> new ClusterState(null, "a", leader, 1, 0,
            List.of(new ClusterMember("a", "h:1", true, true, null, null)), 1, true);

    @BeforeEach
    void fill() {
        Outcome.await(source.store.grant(new GrantLease(LEASE, Duration.ofSeconds(30))));
        put(source, "k", "1");
        Outcome.await(source.store.commit(Txn.of(new PutKey(Key.of("l"), Value.of("x".repeat(600_000)), LEASE))));
    }

    @AfterEach
    void close() {
        source.close();
        target.close();
    }

    private static void put(LocalStore store, String key, String value) {
        Outcome.await(store.store.commit(Txn.of(new PutKey(Key.of(key), Value.of(value)))));
    }

    private static String valueOf(LocalStore store, String key) {
        return store.store.view().find(Key.of(key)).map(found -> found.value().utf8()).orElse("none");
    }

    private Path backup() throws IOException {
        Path file = folder.resolve("one.backup");
        try (OutputStream output = Files.newOutputStream(file)) {
            new Backups(source.store, cluster, source.clock).begin().writeTo(output);
        }
        return file;
    }

    /** All members apply it, and would run out of memory, again at each start. */
    @Test
    void refusesABackupThatTakesMoreMemoryThanThereMayBe() throws IOException {
        put(source, "large", "x".repeat(5000));
        BackupFile file = BackupFile.check(backup());
        maxBytes = file.contents().bytes() - 1;

        assertThatThrownBy(() -> restoration().seed(file)).isInstanceOf(UnusableBackupException.class)
                .hasMessage("The backup's data needs 1 MiB of memory, 0 MiB are allowed.");
        assertThat(target.store.view().revision().value()).isZero();

        maxBytes = file.contents().bytes() + 1000;
        restoration().seed(file);
        assertThat(valueOf(target, "large")).hasSize(5000);
    }

    @Test
    void restoresNoDataOfTheNewVersionDuringAnUpgrade() throws IOException {
        BackupFile file = BackupFile.check(backup());

        try (LocalStore upgrading = new LocalStore(DataVersion.PREVIOUS)) {
            assertThatThrownBy(() -> new Restoration(upgrading.store, cluster, folder, () -> maxBytes,
                    InstantSource.system(), _ -> {})
                    .seed(file)).isInstanceOf(UpgradeInProgressException.class);
            assertThat(upgrading.revision()).isZero();
        }
    }

    private Restoration restoration() {
        return new Restoration(target.store, cluster, folder, () -> maxBytes, InstantSource.system(), _ -> {});
    }

    private RestoreSeed seed() {
        return new RestoreSeed(folder, restoration(), cluster);
    }

    @Test
    void saysWhatABackupHolds() throws IOException {
        BackupReader.Contents contents = BackupFile.check(backup()).contents();

        assertThat(contents.header().origin()).isEqualTo("a");
        assertThat(contents.header().revision().value()).isEqualTo(2);
        assertThat(contents.header().time()).isEqualTo(source.clock.instant());
        assertThat(contents.keys()).isEqualTo(2);
        assertThat(contents.leases()).isEqualTo(1);
    }

    @Test
    void refusesWhatCannotBeRestoredAndSaysWhatToDo() throws IOException {
        Path file = backup();
        byte[] whole = Files.readAllBytes(file);
        byte[] changed = whole.clone();
        changed[whole.length / 2] ^= 1;
        byte[] newer = whole.clone();
        newer[BackupReader.IDENTITY_BYTES - 1] = 3;

        refuses(changed, "is damaged or was cut short: checksum", "Use another copy");
        refuses(Arrays.copyOf(whole, whole.length - 1), "is damaged or was cut short: the seal", "Use another copy");
        refuses(Arrays.copyOf(whole, whole.length + 1), "data after the final checksum", "Use another copy");
        refuses(new byte[0], "is not a Roster backup", "'bin/roster backup'");
        refuses("PK, or whatever".getBytes(java.nio.charset.StandardCharsets.UTF_8), "is not a Roster backup",
                "'bin/roster backup'");
        refuses(newer, "written by a newer version", "Restore it with the version that wrote it");
    }

    @Test
    void restoresABackupWithTheTrailerThatEtcdctlAsksFor() throws IOException {
        Path file = backup();
        BackupTrailer.append(file);
        byte[] whole = Files.readAllBytes(file);

        assertThat(whole.length % 512).isEqualTo(32);
        assertThat(restoration().receive(new ByteArrayInputStream(whole), Restores.DEFAULTS, () -> folder)).isPresent();
        assertThat(valueOf(target, "k")).isEqualTo("1");

        refuses(Arrays.copyOf(whole, whole.length + 512), "data after the final checksum", "Use another copy");
        whole[whole.length - 1] ^= 1;
        refuses(whole, "data after the final checksum", "Use another copy");
    }

    private void refuses(byte[] content, String reason, String action) throws IOException {
        Path file = Files.write(folder.resolve("bad.backup"), content);
        put(target, "k", "before");

        assertThatThrownBy(() -> BackupFile.check(file)).isInstanceOfSatisfying(UnusableBackupException.class, e -> {
            assertThat(e).hasMessageStartingWith(file.toString()).hasMessageContaining(reason);
            assertThat(e.action()).contains(action);
        });
        assertThatThrownBy(
                () -> restoration().receive(new ByteArrayInputStream(content), Restores.DEFAULTS, () -> folder))
                .isInstanceOf(UnusableBackupException.class).hasMessageStartingWith("The body ");
        assertThat(valueOf(target, "k")).isEqualTo("before");
        assertThat(folder.resolve("received.backup")).doesNotExist();
    }

    @Test
    void changesARunningStoreToABackup() throws IOException {
        put(target, "k", "before");
        put(target, "other", "1");

        RestoreOutcome outcome = restoration().receive(Files.newInputStream(backup()), Restores.DEFAULTS, () -> folder)
                .orElseThrow();

        assertThat(outcome.backupRevision()).isEqualTo(2);
        assertThat(outcome.revision()).isEqualTo(target.revision());
        assertThat(valueOf(target, "k")).isEqualTo("1");
        assertThat(valueOf(target, "other")).isEqualTo("none");
        assertThat(target.leases()).isEqualTo(1);
        assertThat(folder.resolve("received.backup")).doesNotExist();
        target.pass(Duration.ofSeconds(31));
        assertThat(valueOf(target, "l")).isEqualTo("none");
    }

    @Test
    void leavesWhatRestorationsNeedOutOfBackups() throws IOException {
        restoration().receive(Files.newInputStream(backup()), Restores.DEFAULTS, () -> folder);
        LocalStore third = new LocalStore();
        Path second = folder.resolve("two.backup");
        try (third; OutputStream output = Files.newOutputStream(second)) {
            new Backups(target.store, cluster, target.clock).begin().writeTo(output);
        }

        assertThat(BackupFile.check(second).contents().keys()).as("two keys and the lineage").isEqualTo(3);
    }

    @Test
    void isSettledBeforeAnyAttemptWithoutASeed() {
        assertThat(seed().isSettled()).isTrue();
    }

    @Test
    void beginsAnEmptyStoreWithASeedOnce() throws IOException {
        Files.move(backup(), folder.resolve(RestoreSeed.FILE));
        RestoreSeed seed = seed();

        assertThat(seed.isSettled()).isFalse();
        assertThat(seed.attempt()).isEqualTo(RestoreSeed.Attempt.SETTLED);

        assertThat(seed.isSettled()).isTrue();
        assertThat(valueOf(target, "k")).isEqualTo("1");
        assertThat(folder.resolve(RestoreSeed.FILE)).doesNotExist();
        put(target, "k", "2");
        assertThat(seed().attempt()).isEqualTo(RestoreSeed.Attempt.SETTLED);
        assertThat(valueOf(target, "k")).isEqualTo("2");
    }

    @Test
    void seesThatAnotherMemberHasRestoredTheSame() throws IOException {
        Path file = backup();
        restoration().seed(BackupFile.check(file));
        put(target, "k", "2");
        Files.move(file, folder.resolve(RestoreSeed.FILE));

        assertThat(seed().attempt()).isEqualTo(RestoreSeed.Attempt.SETTLED);
        assertThat(valueOf(target, "k")).isEqualTo("2");
    }

    @Test
    void leavesTheSeedToTheLeader() throws IOException {
        Files.move(backup(), folder.resolve(RestoreSeed.FILE));
        leader = "b";

        assertThat(seed().attempt()).isEqualTo(RestoreSeed.Attempt.WAITING);
        assertThat(target.store.view().count(KeyRange.ALL)).isZero();
    }

    @Test
    void refusesDataOfALaterVersion() throws IOException {
        Outcome.await(source.store.agreeOn(new DataVersion(DataVersion.NEWEST.number() + 1)));
        Path path = backup();

        assertThatThrownBy(() -> BackupFile.check(path)).isInstanceOf(UnusableBackupException.class)
                .hasMessageContaining("written by a newer version");
    }

    @Test
    void refusesASeedWhereThereAreContentsAlready() throws IOException {
        Files.move(backup(), folder.resolve(RestoreSeed.FILE));
        put(target, "k", "before");
        RestoreSeed seed = seed();

        assertThat(seed.attempt()).isEqualTo(RestoreSeed.Attempt.REFUSED);
        assertThat(seed.isSettled()).isFalse();
        assertThat(valueOf(target, "k")).isEqualTo("before");
        Files.delete(folder.resolve(RestoreSeed.FILE));
        assertThat(seed.attempt()).isEqualTo(RestoreSeed.Attempt.SETTLED);
    }

    @Test
    void refusesASeedThatIsDamaged() throws IOException {
        Path file = backup();
        Files.write(folder.resolve(RestoreSeed.FILE), Arrays.copyOf(Files.readAllBytes(file), 100));

        assertThat(seed().attempt()).isEqualTo(RestoreSeed.Attempt.REFUSED);
        assertThat(target.store.view().count(KeyRange.ALL)).isZero();
    }

    @Test
    void leavesNoPartsBehindWhenItIsRefused() throws IOException {
        BackupFile file = BackupFile.check(backup());
        put(target, "k", "before");

        assertThatThrownBy(() -> restoration().seed(file)).hasMessageContaining("expected an empty one");

        assertThat(target.store.view().count(KeyRange.ALL)).isEqualTo(1);
    }
}
