package dev.roster.server.backup;

import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.BackupWriter;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Lease;
import dev.roster.server.store.LeaseId;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.ReplacedKeys;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Restores backups. The file is staged in the store in parts, by ordinary writes; then one command replaces the state
 * on all members atomically. A failure before that changes nothing.
 *
 * <p>Keys: {@code cluster/restore/part/<id>/<number>} during a restore, the {@link RestoreMark} and {@link ReplacedKeys}.
 * Backups exclude all keys below {@code cluster/restore/}, so console sessions are there too.
 */
public final class Restoration {

    /** The prefix of all keys that backups exclude. */
    static final Key AREA = Key.of("cluster/restore/");

    /** Bytes of one part: a log entry of the usual size. */
    private static final int PART_BYTES = 256 * 1024;

    /** An upload may be as large as the state, and at least this large. */
    private static final long MIN_UPLOAD_LIMIT = 1L << 30;

    private final Store store;
    private final Path directory;
    private final InstantSource clock;
    private final LongSupplier maxBytes;
    private final List<BackupAmendment> amendments;
    private final Semaphore turn = new Semaphore(1);

    /**
     * Restores into a store.
     *
     * @param directory where uploaded files are kept until they are restored
     * @param maxBytes how much memory keys, values and leases may take
     * @param amendments what to keep when a backup is {@linkplain #receive received}
     */
    public Restoration(Store store, Path directory, LongSupplier maxBytes, InstantSource clock,
            BackupAmendment... amendments) {
        this.amendments = List.of(amendments);
        this.clock = clock;
        this.store = store;
        this.directory = directory;
        this.maxBytes = maxBytes;
    }

    /**
     * Receives a backup, validates it completely, and replaces the state with it.
     *
     * @return what was restored, empty if another restoration is under way
     * @throws UnusableBackupException if it can't be restored
     */
    public Optional<RestoreOutcome> receive(InputStream backup) throws IOException {
        return withFile(backup, file -> {
            BackupFile received = BackupFile.check(file, "The body");
            requireRoom(received);
            BackupReader.BackupHeader header = received.contents().header();
            Restored restored = restore(amend(received), false);
            return new RestoreOutcome(header.origin(), header.revision().value(), header.time(),
                    restored.revision().value());
        });
    }

    /** Changes the file, because clients would get the backup's values before any write that follows the restore. */
    private BackupFile amend(BackupFile file) throws IOException {
        NavigableMap<Key, KeyValue> keys = new TreeMap<>();
        try (DataInputStream input = open(file)) {
            BackupReader.read(input, key -> {
                if (amendments.stream().anyMatch(by -> by.reads(key, keys))) {
                    keys.put(key.key(), key);
                }
            });
        }
        ReadView present = Outcome.await(store.linearizableView());
        Revision taken = file.contents().header().revision();
        Revision amended = new Revision(Math.max(taken.value(), present.revision().value()) + 1);
        Map<Key, PutKey> values = new HashMap<>();
        Set<Key> removed = new HashSet<>();
        Consumer<Operation> apply = change -> {
            switch (change) {
                case PutKey put -> {
                    values.put(put.key(), put);
                    keys.put(put.key(), new KeyValue(put.key(), put.value(), amended, amended, 1, put.lease()));
                }
                case DeleteKeys delete -> {
                    removed.add(delete.range().from());
                    values.remove(delete.range().from());
                    keys.remove(delete.range().from());
                }
                default -> throw new IllegalArgumentException("not a change of a key: " + change);
            }
        };
        ReplacedKeys.carry(present, clock.instant()).forEach(apply);
        amendments.forEach(by -> by.amend(keys, taken, present, amended).forEach(apply));
        Map<LeaseId, Lease> leases = new HashMap<>();
        values.values().forEach(put -> store.findLease(put.lease()).ifPresent(lease -> leases.put(lease.id(), lease)));
        // A lease may have expired meanwhile.
        values.values().removeIf(put -> !put.lease().isNone() && !leases.containsKey(put.lease()));
        if (values.isEmpty() && removed.isEmpty()) {
            return file;
        }
        Path copy = directory.resolve("amended.backup");
        try {
            try (DataInputStream input = open(file);
                    var output = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(copy)))) {
                BackupWriter.copy(input, file.contents(), values, leases.values(), removed, amended, output);
            }
            return BackupFile.check(Files.move(copy, file.path(), StandardCopyOption.REPLACE_EXISTING));
        } finally {
            Files.deleteIfExists(copy);
        }
    }

    private static DataInputStream open(BackupFile file) throws IOException {
        return new DataInputStream(new BufferedInputStream(Files.newInputStream(file.path())));
    }

    /**
     * Receives and validates a backup, and reports its contents. Nothing is changed, and the file is not kept.
     *
     * @param user name of a user to look for
     * @return empty if a restoration or another inspection is under way
     * @throws UnusableBackupException if it is incomplete, or too large to be restored
     */
    public Optional<Inspection> inspect(InputStream backup, String user) throws IOException {
        return withFile(backup, file -> {
            KeyCounts census = new KeyCounts(user);
            BackupFile checked = BackupFile.check(file, "The file", census::add);
            requireRoom(checked);
            BackupReader.BackupHeader header = checked.contents().header();
            return new Inspection(header.origin(), header.revision().value(), header.time(), census,
                    KeyCounts.of(store.view(), user));
        });
    }

    @FunctionalInterface
    private interface FileUse<T> {
        T apply(Path file) throws IOException;
    }

    private <T> Optional<T> withFile(InputStream backup, FileUse<T> use) throws IOException {
        if (!turn.tryAcquire()) {
            return Optional.empty();
        }
        Path file = directory.resolve("received.backup");
        try {
            try (OutputStream output = Files.newOutputStream(file)) {
                copy(backup, output);
            }
            return Optional.of(use.apply(file));
        } finally {
            Files.deleteIfExists(file);
            turn.release();
        }
    }

    private void copy(InputStream from, OutputStream to) throws IOException {
        byte[] buffer = new byte[PART_BYTES];
        long limit = Math.max(MIN_UPLOAD_LIMIT, maxBytes.getAsLong());
        long total = 0;
        for (int read = from.read(buffer); read >= 0; read = from.read(buffer)) {
            total += read;
            if (total > limit) {
                throw new UnusableBackupException("The body has more than " + limit + " bytes.",
                        "Restore it into an empty data directory, with 'bin/roster restore'.");
            }
            to.write(buffer, 0, read);
        }
    }

    /**
     * What a store holds.
     *
     * @param last the id of the backup that was restored last, if any was since the store was empty
     * @param isEmpty whether it has no keys but those of restorations
     */
    record Holding(Optional<String> last, boolean isEmpty) {}

    /** Returns the time of the last restore that this member has applied, or the epoch. */
    public Instant restoredAt() {
        return RestoreMark.read(store.view()).at();
    }

    /** Returns the revision of the last restore that this member has applied, or 0. */
    public long lastRevision() {
        return RestoreMark.read(store.view()).revision();
    }

    /** Reads the restore state linearizably. */
    Holding look() {
        ReadView view = Outcome.await(store.linearizableView());
        return new Holding(Optional.of(RestoreMark.read(view).backup()).filter(id -> !id.isEmpty()),
                view.count(KeyRange.ALL) == view.count(KeyRange.prefix(AREA)));
    }

    /**
     * Replaces the state.
     *
     * @param file what to restore
     * @param ontoEmpty whether to fail unless the store is empty
     * @throws dev.roster.server.store.StoreException.InvalidCommandException if {@code ontoEmpty} and it is not, with
     *     the field {@code store}
     * @throws UnusableBackupException if it exceeds the memory limit, which would exhaust every member
     * @throws StoreException for the reasons of any write
     */
    public Restored restore(BackupFile file, boolean ontoEmpty) throws IOException {
        if (file.contents().dataVersion().isAfter(store.dataVersion())) {
            throw new UpgradeInProgressException();
        }
        requireRoom(file);
        String prefix = "cluster/restore/part/" + file.id() + "/";
        boolean restored = false;
        try {
            long highest = highestVersion(file);
            stage(file, prefix);
            Value mark = RestoreMark.next(Outcome.await(store.linearizableView()), file.id(), clock.instant(), highest,
                    file.contents().header().time());
            Restored result = Outcome.await(store.restore(
                    new Restore(Key.of(prefix), ontoEmpty, new PutKey(RestoreMark.KEY, mark))));
            restored = true;
            return result;
        } catch (StateFullException e) {
            throw new StateFullException(e.limitBytes(), e.retryAfter(),
                    ("a restore needs room for its file (%d MiB) beside the current data."
                            + " Nothing was changed. Free that space, or restore into an empty cluster")
                            .formatted((Files.size(file.path()) >> 20) + 1));
        } finally {
            if (!restored) {
                removeParts(prefix);
            }
        }
    }

    private static long highestVersion(BackupFile file) throws IOException {
        LongAccumulator highest = new LongAccumulator(Math::max, 0);
        try (DataInputStream input = open(file)) {
            BackupReader.read(input, key -> highest.accumulate(RestoreMark.versionOf(key.key())));
        }
        return highest.get();
    }

    private void requireRoom(BackupFile file) {
        long bytes = file.contents().bytes();
        if (bytes > maxBytes.getAsLong()) {
            throw new UnusableBackupException("The backup's data needs %d MiB of memory, %d MiB are allowed."
                    .formatted((bytes >> 20) + 1, maxBytes.getAsLong() >> 20),
                    "Nothing was changed. Give all members a larger heap, or set roster.store.max-size.");
        }
    }

    private void stage(BackupFile file, String prefix) throws IOException {
        try (InputStream bytes = Files.newInputStream(file.path())) {
            byte[] part = bytes.readNBytes(PART_BYTES);
            for (int number = 0; part.length > 0; number++) {
                Key key = Key.of("%s%08d".formatted(prefix, number));
                Outcome.await(store.commit(Txn.of(new PutKey(key, Value.of(part)).withoutPrevious())));
                part = bytes.readNBytes(PART_BYTES);
            }
        }
    }

    private void removeParts(String prefix) {
        try {
            Outcome.await(store.commit(Txn.of(new DeleteKeys(KeyRange.prefix(prefix)).withoutPrevious())));
        } catch (StoreException e) {
            // Leftover parts only cost memory, and the original failure is the one to report.
        }
    }

    /**
     * The contents of a backup, compared with the state that it would replace.
     *
     * @param origin the members of the source cluster, for display
     * @param revision the backup's revision
     * @param time when it was made
     * @param inBackup what it holds
     * @param inCluster what this member holds now
     */
    public record Inspection(String origin, long revision, Instant time, KeyCounts inBackup, KeyCounts inCluster) {}

    /**
     * The result of a restore, for edges, which do not see store types.
     *
     * @param origin the members of the source cluster, for display
     * @param backupRevision the revision that the backup showed
     * @param backupTime when it was made
     * @param revision the revision of the store now
     */
    public record RestoreOutcome(String origin, long backupRevision, Instant backupTime, long revision) {}
}
