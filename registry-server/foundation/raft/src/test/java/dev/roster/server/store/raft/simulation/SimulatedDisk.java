package dev.roster.server.store.raft.simulation;

import java.io.FileDescriptor;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Random;
import java.util.WeakHashMap;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Adds faults to the real files of one process: each operation can fail, be slow or hang, and a kill loses part of what was
 * not synced. Unlike a real disk, it does not affect reads through a memory mapping, and a slow operation has its effect
 * on the file at once.
 */
public final class SimulatedDisk {

    /** The message of each injected error begins with this. */
    public static final String ERROR = "simulated disk error";

    private final Map<Object, Path> files = new WeakHashMap<>();
    private final Unsynced unsynced = new Unsynced();
    private long usableBytes = 1L << 40;
    private Predicate<Operation> fails = _ -> false;
    private Function<Operation, Duration> delays = _ -> Duration.ZERO;
    private int failures;
    private boolean off;

    public enum Kind {
        OPEN, READ, WRITE, RESIZE, SYNC, RENAME, DELETE
    }

    /** One call to the file system. */
    public record Operation(Kind kind, Path file) {

        public boolean concerns(String partOfName) {
            return file.getFileName().toString().contains(partOfName);
        }

        @Override
        public String toString() {
            return kind + " " + file.getFileName();
        }
    }

    /** Sets the free space that the process sees. */
    public void leave(long bytes) {
        usableBytes = bytes;
    }

    /** Sets which operations fail. A write that fails stores half of its bytes. */
    public void failIf(Predicate<Operation> condition) {
        fails = condition;
    }

    /** Sets how long each operation blocks the thread that calls it. */
    public void delay(Function<Operation, Duration> by) {
        delays = by;
    }

    /** Returns how many errors were injected. */
    public int failures() {
        return failures;
    }

    long usableBytes() {
        return usableBytes;
    }

    /** Begins an operation, which may be delayed or fail. */
    void begin(Kind kind, Path file) throws IOException {
        if (off) {
            throw new IOException("the process has ended");
        }
        Operation operation = new Operation(kind, file);
        EventLoop.current().block(delays.apply(operation));
        if (fails.test(operation)) {
            failures++;
            EventLoop.current().trace(operation + " fails");
            throw new IOException(ERROR + ": " + operation);
        }
    }

    void open(Path file, boolean creates) throws IOException {
        begin(Kind.OPEN, file);
        if (creates && Files.notExists(file)) {
            unsynced.creating(file);
        }
    }

    /** @param handle a {@link FileChannel} or a {@link FileDescriptor} */
    void opened(Object handle, Path file) {
        files.put(handle, file);
    }

    void read(Object handle) throws IOException {
        if (files.get(handle) instanceof Path file) {
            begin(Kind.READ, file);
        }
    }

    void write(Object handle, long position, int length) throws IOException {
        if (files.get(handle) instanceof Path file) {
            begin(Kind.WRITE, file);
            unsynced.writing(file, position, length);
        }
    }

    int write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        try {
            write(channel, position, bytes.remaining());
        } catch (IOException e) {
            if (!off) {
                channel.write(bytes.slice(bytes.position(), bytes.remaining() / 2), position);
            }
            throw e;
        }
        return channel.write(bytes, position);
    }

    void resize(Object handle) throws IOException {
        if (files.get(handle) instanceof Path file) {
            begin(Kind.RESIZE, file);
        }
    }

    void sync(Object handle) throws IOException {
        if (files.get(handle) instanceof Path file) {
            begin(Kind.SYNC, file);
            unsynced.synced(file);
        }
        EventLoop.current().sync();
    }

    void rename(Path from, Path to) throws IOException {
        begin(Kind.RENAME, from);
        unsynced.renaming(from, to);
    }

    void delete(Path file) throws IOException {
        begin(Kind.DELETE, file);
        unsynced.deleting(file);
    }

    /** Makes all further operations fail: a task that is running when its process ends must change nothing more. */
    void switchOff() {
        off = true;
    }

    /** Writes a file back, as the operating system does within half a minute. */
    public void writeBack(Path file) {
        unsynced.synced(file);
    }

    void losePower(Random random) {
        unsynced.lose(random);
    }
}
