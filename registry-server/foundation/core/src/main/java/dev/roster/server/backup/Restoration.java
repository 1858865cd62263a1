package dev.roster.server.backup;

import dev.roster.server.backup.BackupFile.UnusableBackupException;
import dev.roster.server.cluster.ClusterView;
import dev.roster.server.store.BackupReader;
import dev.roster.server.store.Command.Restore;
import dev.roster.server.store.CommandResult.Restored;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.RestoreMark;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import dev.roster.server.store.Txn;
import dev.roster.server.store.Value;
import java.io.BufferedOutputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.function.LongSupplier;

/**
 * Restores backups. The {@link NextState} is staged in the store in parts, by ordinary writes; then one command replaces the state on
 * all members atomically. A failure before that changes nothing.
 */
public final class Restoration {
    /** Each one fails only because something was stopped meanwhile. */
    private static final int ATTEMPTS = 3;

    /** Bytes of one part: a log entry of the usual size. */
    private static final int PART_BYTES = 256 * 1024;

    /** An upload may be as large as the state, and at least this large. */
    private static final long MIN_UPLOAD_LIMIT = 1L << 30;

    private final Store store;
    private final Path directory;
    private final InstantSource clock;
    private final LongSupplier maxBytes;
    private final ClusterView cluster;
    private final Rules rules;
    private final Semaphore turn = new Semaphore(1);

    /** What the features contribute to a restore. */
    public interface Rules {
        /** Brings a state in line with the stops that it has, and holds what would go on by itself. */
        void apply(NextState next);

        /** Returns the ids of the master keys that a state needs and this member lacks. */
        default List<String> missingMasterKeys(NextState next) {
            return List.of();
        }
    }

    /** Saves the state that is about to be replaced, and returns where. */
    @FunctionalInterface
    public interface Saver {
        Path save() throws IOException;
    }

    /**
     * What an admin has asked for.
     *
     * @param replacesAccess whether users, tokens, grants and review rules of the cluster's own backup replace the present ones
     * @param withoutMasterKey whether a backup is accepted whose secrets cannot be read
     */
    public record Options(boolean replacesAccess, boolean withoutMasterKey) {}

    /**
     * Restores into a store.
     *
     * @param directory where uploaded files are kept until they are restored
     * @param maxBytes how much memory keys, values and leases may take
     */
    public Restoration(Store store, ClusterView cluster, Path directory, LongSupplier maxBytes, InstantSource clock,
            Rules rules) {
        this.cluster = cluster;
        this.rules = rules;
        this.clock = clock;
        this.store = store;
        this.directory = directory;
        this.maxBytes = maxBytes;
    }

    /**
     * Receives a backup, validates it completely, and replaces the state with it.
     *
     * @return what was restored, empty if another restoration is under way, or things keep being stopped
     * @throws UnusableBackupException if it can't be restored
     */
    public Optional<RestoreOutcome> receive(InputStream backup, Options options, Saver replaced) throws IOException {
        return withFile(backup, file -> {
            BackupFile received = BackupFile.check(file, "The body");
            if (DataVersion.NEWEST.isAfter(store.dataVersion())) {
                throw new UpgradeInProgressException();
            }
            for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
                Prepared next = prepare(received, options, false);
                Path saved = replaced.save();
                try {
                    BackupReader.BackupHeader header = received.contents().header();
                    return Optional.of(new RestoreOutcome(header.origin(), header.revision().value(), header.time(),
                            swap(next).revision().value(), next.own, saved));
                } catch (InvalidCommandException e) {
                    if (!e.field().equals("conditions")) {
                        throw e;
                    }
                }
            }
            return Optional.<RestoreOutcome>empty();
        }).flatMap(outcome -> outcome);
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
            NextState next = next(checked, false);
            BackupReader.BackupHeader header = checked.contents().header();
            return new Inspection(header.origin(), header.revision().value(), header.time(), census,
                    KeyCounts.of(store.view(), user), next.isOwn(), rules.missingMasterKeys(next));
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
                view.count(KeyRange.ALL) == view.count(KeyRange.prefix(KeyKinds.NOT_IN_BACKUPS)));
    }

    /**
     * Fills an empty store. Its master key may come later.
     *
     * @throws InvalidCommandException if the store is not empty, with the field {@code store}
     * @throws UnusableBackupException if it exceeds the memory limit, which would exhaust every member
     */
    public Restored seed(BackupFile file) throws IOException {
        if (file.contents().dataVersion().isAfter(store.dataVersion())) {
            throw new UpgradeInProgressException();
        }
        return swap(prepare(file, new Options(true, true), true));
    }

    private NextState next(BackupFile file, boolean replacesAccess) throws IOException {
        requireRoom(file.contents().bytes());
        NextState next = new NextState(store, file, cluster.state().cluster(), replacesAccess, clock.instant());
        rules.apply(next);
        requireRoom(next.bytes());
        return next;
    }

    /** A next state in a file, so that its memory is free again before the members build theirs. */
    private record Prepared(Path file, Restore command, boolean own) {}

    private Prepared prepare(BackupFile file, Options options, boolean ontoEmpty) throws IOException {
        NextState next = next(file, options.replacesAccess());
        List<String> missing = options.withoutMasterKey() ? List.of() : rules.missingMasterKeys(next);
        if (!missing.isEmpty()) {
            throw new UnusableBackupException(
                    "The backup's secrets need the master key " + String.join(" and ", missing)
                            + ", which this member lacks.",
                    "Nothing was changed. Add that key to the members' master keys, or set withoutMasterKey=true and add it afterwards.");
        }
        Path written = directory.resolve("next.backup");
        try (var output = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(written)))) {
            next.writeTo(output);
        }
        return new Prepared(written, next.command(Key.of("cluster/restore/part/" + file.id() + "/"), ontoEmpty),
                next.isOwn());
    }

    private Restored swap(Prepared next) throws IOException {
        String prefix = next.command.parts().utf8();
        boolean restored = false;
        try (InputStream bytes = Files.newInputStream(next.file)) {
            byte[] part = bytes.readNBytes(PART_BYTES);
            for (int number = 0; part.length > 0; number++) {
                Key key = Key.of("%s%08d".formatted(prefix, number));
                Outcome.await(store.commit(Txn.of(new PutKey(key, Value.of(part)).withoutPrevious())));
                part = bytes.readNBytes(PART_BYTES);
            }
            Restored result = Outcome.await(store.restore(next.command));
            restored = true;
            return result;
        } catch (StateFullException e) {
            throw new StateFullException(e.limitBytes(), e.retryAfter(),
                    ("a restore needs room for its file (%d MiB) beside the current data."
                            + " Nothing was changed. Free that space, or restore into an empty cluster")
                            .formatted((Files.size(next.file) >> 20) + 1));
        } finally {
            if (!restored) {
                removeParts(prefix);
            }
            Files.delete(next.file);
        }
    }

    private void requireRoom(long bytes) {
        if (bytes > maxBytes.getAsLong()) {
            throw new UnusableBackupException("The backup's data needs %d MiB of memory, %d MiB are allowed."
                    .formatted((bytes >> 20) + 1, maxBytes.getAsLong() >> 20),
                    "Nothing was changed. Give all members a larger heap, or set roster.store.max-size.");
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
     * @param own whether it is of this cluster, or of one that it was restored from
     */
    public record Inspection(String origin, long revision, Instant time, KeyCounts inBackup, KeyCounts inCluster,
            boolean own, List<String> missingMasterKeys) {}

    /**
     * The result of a restore, for edges, which do not see store types.
     *
     * @param origin the members of the source cluster, for display
     * @param backupRevision the revision that the backup showed
     * @param backupTime when it was made
     * @param revision the revision of the store now
     * @param saved the backup of the replaced state
     */
    public record RestoreOutcome(String origin, long backupRevision, Instant backupTime, long revision, boolean own,
            Path saved) {}
}
