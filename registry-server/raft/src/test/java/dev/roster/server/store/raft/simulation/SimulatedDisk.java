package dev.roster.server.store.raft.simulation;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.BooleanSupplier;

/**
 * Adds faults to the real files of one process. Only the state files of snapshots are affected: their writes or syncs can
 * fail, and a kill loses their bytes that were not synced. Names in a directory are never lost.
 */
public final class SimulatedDisk {

    private final Map<FileChannel, Path> stateFiles = new IdentityHashMap<>();
    private final Map<Path, Long> firstUnsynced = new HashMap<>();
    private long usableBytes = 1L << 40;
    private BooleanSupplier fails = () -> false;

    /** Sets the free space that the process sees. */
    public void leave(long bytes) {
        usableBytes = bytes;
    }

    /** Sets what is asked at each write and sync. */
    public void failIf(BooleanSupplier condition) {
        fails = condition;
    }

    long usableBytes() {
        return usableBytes;
    }

    void opened(Path file, FileChannel channel) {
        if (file.getFileName().toString().contains(".state")) {
            stateFiles.keySet().removeIf(earlier -> !earlier.isOpen());
            stateFiles.put(channel, file);
        }
    }

    int write(FileChannel channel, ByteBuffer bytes, long position) throws IOException {
        if (stateFiles.containsKey(channel)) {
            firstUnsynced.merge(stateFiles.get(channel), position, Math::min);
            if (fails.getAsBoolean()) {
                channel.write(bytes.slice(bytes.position(), bytes.remaining() / 2), position);
                throw new IOException("simulated write error");
            }
        }
        return channel.write(bytes, position);
    }

    void sync(FileChannel channel) throws IOException {
        if (stateFiles.containsKey(channel)) {
            if (fails.getAsBoolean()) {
                throw new IOException("simulated sync error");
            }
            firstUnsynced.remove(stateFiles.get(channel));
        }
    }

    void moved(Path from, Path to) {
        Long position = firstUnsynced.remove(from);
        firstUnsynced.compute(to, (_, _) -> position);
    }

    void losePower() {
        firstUnsynced.keySet().removeIf(Files::notExists);
        firstUnsynced.forEach((file, position) -> {
            try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
                channel.truncate(position);
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
    }
}
