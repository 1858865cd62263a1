package dev.roster.server.settings;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.channels.FileLock;
import java.nio.channels.OverlappingFileLockException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.springframework.util.FileSystemUtils;

/**
 * The directory that holds everything this member keeps. It belongs to one process at a time: a lock, which the operating
 * system takes back whatever happens to the process, keeps a second one out.
 */
public final class DataDirectory implements AutoCloseable {

    /** Held open while a process uses the directory. */
    public static final String LOCK_FILE = "roster.lock";

    /** Where the engine keeps the log, made by the first start. */
    public static final String LOG_FOLDER = "raft";

    /** Has what nobody needs after this process, so that nothing is left in the system's temporary folder when it is killed. */
    static final String SCRATCH_FOLDER = "tmp";

    private final Path path;
    private final FileChannel channel;
    private final boolean hasRun;

    private DataDirectory(Path path, FileChannel channel) {
        this.path = path;
        this.channel = channel;
        this.hasRun = Files.exists(path.resolve(LOG_FOLDER));
    }

    /**
     * Takes a directory, which is made, for the owner alone, when there is none.
     *
     * @throws StartRefusedException if it cannot be written, or another process has it
     */
    public static DataDirectory open(Path configured) {
        Path path = configured.toAbsolutePath().normalize();
        try {
            Files.createDirectories(path, OwnerOnly.directory());
            DataDirectory directory = new DataDirectory(path, lock(path));
            directory.clear();
            return directory;
        } catch (IOException e) {
            throw new StartRefusedException(
                    "The data directory " + path + " cannot be used: " + e.getClass().getSimpleName() + ": "
                            + e.getMessage() + ".",
                    "Make it a directory that the user of this process may write, or set roster.data-dir to another one.");
        }
    }

    private static FileChannel lock(Path path) throws IOException {
        FileChannel channel = FileChannel.open(path.resolve(LOCK_FILE), StandardOpenOption.CREATE,
                StandardOpenOption.WRITE);
        FileLock lock = null;
        try {
            lock = channel.tryLock();
        } catch (OverlappingFileLockException e) {
            // Taken by another server in this process: the same to the operator as one in another process.
        } finally {
            if (lock == null) {
                channel.close();
            }
        }
        if (lock == null) {
            throw new StartRefusedException("Another Roster server uses the data directory " + path + ".",
                    "Stop the other server, or give this one a directory of its own: set roster.data-dir.");
        }
        return channel;
    }

    /** Returns the absolute path. */
    public Path path() {
        return path;
    }

    /** Tells whether a member had run here before this process opened the directory. */
    public boolean hasRun() {
        return hasRun;
    }

    /**
     * Makes a folder for what nobody needs after this process. It is gone with the process, or with the next start.
     *
     * @param name what it is for
     */
    public Path scratch(String name) {
        Path folder = path.resolve(SCRATCH_FOLDER).resolve(name);
        try {
            return Files.createDirectories(folder, OwnerOnly.directory());
        } catch (IOException e) {
            throw new UncheckedIOException(folder + " cannot be made", e);
        }
    }

    private void clear() throws IOException {
        FileSystemUtils.deleteRecursively(path.resolve(SCRATCH_FOLDER));
    }

    @Override
    public void close() throws IOException {
        try {
            clear();
        } finally {
            channel.close();
        }
    }
}
