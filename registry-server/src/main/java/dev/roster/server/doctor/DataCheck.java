package dev.roster.server.doctor;

import dev.roster.internal.Sizes;
import dev.roster.server.doctor.Finding.Level;
import dev.roster.server.settings.DataDirectory;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.disk.DiskWatch;
import dev.roster.server.store.raft.disk.Divergence;
import java.io.IOException;
import java.io.Reader;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Checks the data directory and its disk. A missing directory is not created: its nearest parent's disk is checked. */
final class DataCheck {

    /** The threshold of the Prometheus alert rule. */
    static final long AMPLE_BYTES = 1L << 30;

    private static final Pattern IN_MEMORY = Pattern.compile("tmpfs|ramfs");
    private static final Pattern REMOTE = Pattern.compile("nfs.*|cifs|smb.*|9p|fuse\\..*");

    private final Path directory;
    private final Path nearest;
    private final String member;
    private final Duration electionTimeout;

    DataCheck(ServerSettings settings) {
        directory = settings.dataDirectory();
        nearest = Stream.iterate(directory, Objects::nonNull, Path::getParent).filter(Files::exists).findFirst()
                .orElse(directory);
        member = settings.roster().cluster().member();
        electionTimeout = settings.roster().cluster().electionTimeout();
    }

    /** Returns whether a process has locked the directory. The test holds the lock only for an instant. */
    boolean isInUse() {
        try (FileChannel file = FileChannel.open(directory.resolve(DataDirectory.LOCK_FILE), StandardOpenOption.READ);
                FileLock lock = file.tryLock(0, Long.MAX_VALUE, true)) {
            return lock == null;
        } catch (OverlappingFileLockException e) {
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    /** Returns when the log was last changed, if there is one that can be seen. */
    Optional<Instant> lastWritten() {
        try (Stream<Path> files = Files.list(directory.resolve(DataDirectory.LOG_FOLDER))) {
            return files.map(file -> Instant.ofEpochMilli(file.toFile().lastModified())).max(Comparator.naturalOrder());
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    List<Finding> findings(String user, boolean inUse, DiskSpeed speed) {
        List<Finding> findings = new ArrayList<>();
        boolean writable = Files.isDirectory(nearest) && Files.isWritable(nearest);
        try {
            findings.add(writable ? contents(inUse) : unwritable(user));
            FileStore disk = Files.getFileStore(nearest);
            long room = disk.getUsableSpace();
            findings.add(kind(disk.type()));
            findings.add(room("disk-room",
                    Sizes.text(room) + " of " + Sizes.text(disk.getTotalSpace()) + " are free",
                    room, room < DiskWatch.LOW_BYTES));
            snapshotRoom(largestSnapshot(), room).ifPresent(findings::add);
            if (!writable || room < DiskWatch.LOW_BYTES) {
                findings.add(Finding.skipped("disk-speed", "nothing was written to this disk",
                        writable
                                ? "Run doctor again when it has free space."
                                : "Run doctor as a user who may write there."));
            } else {
                findings.add(speed.measure(nearest, electionTimeout));
            }
        } catch (IOException e) {
            findings.add(Finding.bad("data", directory + " cannot be inspected: " + ReportText.reason(e),
                    "a directory that can be read",
                    "Run doctor as the user that runs the server, and look at the disk."));
        }
        return findings;
    }

    private long largestSnapshot() {
        try (Stream<Path> files = Files.list(directory.resolve(DataDirectory.LOG_FOLDER))) {
            return files.filter(file -> file.toString().endsWith(".state") || file.toString().endsWith(".snapshot"))
                    .mapToLong(file -> file.toFile().length()).max().orElse(0);
        } catch (IOException e) {
            return 0;
        }
    }

    /** The log grows to the size of a snapshot, and then the next snapshot is written beside the last. */
    private static Optional<Finding> snapshotRoom(long snapshot, long room) {
        long needed = 2 * snapshot + DiskWatch.ENOUGH_BYTES;
        return snapshot == 0 || room >= needed
                ? Optional.empty()
                : Optional.of(Finding.warning("snapshot-room",
                        "the snapshot takes %s, and %s are free".formatted(Sizes.text(snapshot),
                                Sizes.text(room)),
                        Sizes.text(needed) + " or more",
                        "Without room for the next snapshot, the log grows until the disk is full: enlarge the disk."));
    }

    private Finding unwritable(String user) throws IOException {
        return Finding.bad("data", Files.isDirectory(nearest)
                ? "%s belongs to %s, and %s cannot write it".formatted(nearest, Files.getOwner(nearest).getName(), user)
                : nearest + " is no directory", "a directory that the server's user can write",
                "Run doctor as that user. If it is this one: give it the directory, on a disk that is not read-only, or set"
                        + " roster.data-dir.");
    }

    private Finding contents(boolean inUse) throws IOException {
        Path file = directory.resolve("member");
        if (!Files.exists(file)) {
            return Finding.good("data", directory + " has no data yet", "a directory that can be written");
        }
        Properties noted = new Properties();
        try (Reader content = Files.newBufferedReader(file)) {
            noted.load(content);
        }
        String format = noted.getProperty("format", "unknown");
        String owner = noted.getProperty("member", "nobody");
        String found = "%s has the data of %s in data version %s, and is %s".formatted(directory, owner, format,
                inUse ? "in use" : "not in use");
        String expected = "that of " + member + " in version " + DataVersion.NEWEST + " at most";
        if (!format.matches("[1-9][0-9]{0,8}") || Integer.parseInt(format) > DataVersion.NEWEST.number()) {
            return Finding.bad("data", found, expected,
                    "Start the version that wrote it, or downgrade by restoring a backup (docs/operating/upgrade.md).");
        }
        if (Files.exists(directory.resolve(DataDirectory.LOG_FOLDER).resolve(Divergence.FILE))) {
            return Finding.bad("data", found + "; it has diverged", "the same data as the other members",
                    "It serves no client. Run 'bin/roster members rebuild " + owner
                            + "' against another member (docs/operating/recovery.md).");
        }
        return new Finding(owner.equals(member) ? Level.GOOD : Level.BAD, "data", found, expected,
                "Set roster.cluster.member to " + owner + ", or roster.data-dir to another directory.");
    }

    static Finding kind(String type) {
        boolean inMemory = IN_MEMORY.matcher(type).matches();
        return new Finding(inMemory || REMOTE.matcher(type).matches() ? Level.WARNING : Level.GOOD, "disk-kind",
                "the file system is " + type, "one on a local disk",
                (inMemory ? "It loses all data on reboot" : "Its syncs and locks cannot be relied on")
                        + ": set roster.data-dir to a directory on a local disk.");
    }

    /**
     * @param full whether a member rejects new data for lack of space
     */
    static Finding room(String check, String found, long bytes, boolean full) {
        return new Finding(full ? Level.BAD : bytes < AMPLE_BYTES ? Level.WARNING : Level.GOOD, check, found,
                Sizes.text(AMPLE_BYTES) + " or more",
                (full
                        ? "Data that keeps growing is rejected until there are "
                                + Sizes.text(DiskWatch.ENOUGH_BYTES)
                        : "Data that keeps growing will be rejected below " + Sizes.text(DiskWatch.LOW_BYTES))
                        + ": enlarge the disk, or remove what else is on it. Delete nothing in the data directory.");
    }
}
