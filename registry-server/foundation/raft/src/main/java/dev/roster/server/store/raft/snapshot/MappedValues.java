package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Value;
import dev.roster.server.store.raft.FatalHandler;
import dev.roster.server.store.raft.MemberStartException;
import java.io.IOException;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.lang.foreign.ValueLayout;
import java.lang.ref.Cleaner;
import java.lang.ref.Reference;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * The values that are read from one memory-mapped state file instead of the heap. Each read verifies a checksum, so that
 * damage on disk reaches neither a client nor the next snapshot.
 *
 * <p>A deleted file takes disk space for as long as it is mapped, and the garbage collector may not run for days. So the
 * mapping is {@linkplain #release released} explicitly. Values are added and released by one thread at a time, and read by any.
 */
final class MappedValues {

    /** Unmaps the last file of a closed member, whose state may still be read. */
    private static final Cleaner CLEANER = Cleaner.create();

    private final Path file;
    private final FatalHandler fatal;
    private final Queue<Value> values = new ArrayDeque<>();
    private final Cleaner.Cleanable unmap;
    private final MemorySegment mapping;

    @SuppressWarnings("MustBeClosedChecker")
    MappedValues(Path file, FatalHandler fatal) throws IOException {
        this.file = file;
        this.fatal = fatal;
        Arena arena = Arena.ofShared();
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ)) {
            this.mapping = channel.map(FileChannel.MapMode.READ_ONLY, 0, channel.size(), arena);
        }
        this.unmap = CLEANER.register(this, arena::close);
    }

    /** Moves a value to its copy at an offset in the file. */
    void add(Value value, long offset) {
        value.moveTo(new Slice(offset, value.size(), value.checksum()));
        values.add(value);
    }

    /** Unmaps the file. Values that no later file has taken over return to the heap, since a reader may still hold them. */
    void release() {
        for (Value value = values.poll(); value != null; value = values.poll()) {
            if (value.external() instanceof Slice slice && slice.owner() == this) {
                value.moveToHeap();
            }
        }
        unmap.clean();
    }

    private static int checksumOf(byte[] bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes);
        return (int) crc.getValue();
    }

    private final class Slice implements Value.External {

        private final long offset;
        private final int size;
        private final int checksum;

        Slice(long offset, int size, int checksum) {
            this.offset = offset;
            this.size = size;
            this.checksum = checksum;
        }

        MappedValues owner() {
            return MappedValues.this;
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public int checksum() {
            return checksum;
        }

        @Override
        public byte @Nullable [] read() {
            byte[] bytes = new byte[size];
            try {
                MemorySegment.copy(mapping, ValueLayout.JAVA_BYTE, offset, bytes, 0, size);
                if (checksumOf(bytes) != checksum) {
                    throw damaged("does not match its checksum");
                }
                return bytes;
            } catch (IllegalStateException e) {
                if (mapping.scope().isAlive()) {
                    throw e;
                }
                return null;
            } catch (InternalError e) {
                // How the JVM reports an I/O error or a truncated file under a mapping.
                throw damaged("can't be read");
            } finally {
                Reference.reachabilityFence(MappedValues.this);
            }
        }

        private CorruptStateException damaged(String what) {
            CorruptStateException e = new CorruptStateException("the value at offset " + offset + " " + what);
            fatal.fatal("The snapshot file " + file + " is damaged. " + MemberStartException.TAKE_STATE_ANEW, e);
            return e;
        }
    }
}
