package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Value;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.PrimitiveIterator;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;

/** Writes an image to a state file, and collects the checksums of its pieces and the offsets of its cold values. */
final class StateFileOutput extends DataOutputStream implements ImageFile {

    private final Pieces pieces;
    private final List<Value> cold = new ArrayList<>();
    private final LongStream.Builder offsets = LongStream.builder();

    StateFileOutput(StateFiles files, FileChannel channel, int pieceBytes) {
        super(new Pieces(files, channel, pieceBytes));
        this.pieces = (Pieces) out;
    }

    @Override
    public void locate(Value value, int distance) {
        cold.add(value);
        offsets.add(pieces.length + pieces.buffer.position() + distance);
    }

    /** Writes the last piece. The content is durable when this returns. */
    SnapshotManifest finish(long index, int headerChecksum) throws IOException {
        pieces.writePiece();
        return new SnapshotManifest(index, headerChecksum, pieces.length, pieces.buffer.capacity(),
                List.copyOf(pieces.checksums));
    }

    /** Passes on each cold value with its offset. Call once. */
    void forEachColdValue(ObjLongConsumer<Value> action) {
        PrimitiveIterator.OfLong offset = offsets.build().iterator();
        cold.forEach(value -> action.accept(value, offset.nextLong()));
    }

    private static final class Pieces extends OutputStream {

        private final StateFiles files;
        private final FileChannel channel;
        private final ByteBuffer buffer;
        private final List<Integer> checksums = new ArrayList<>();
        private long length;

        Pieces(StateFiles files, FileChannel channel, int pieceBytes) {
            this.files = files;
            this.channel = channel;
            this.buffer = ByteBuffer.allocate(pieceBytes);
        }

        @Override
        public void write(int value) throws IOException {
            write(new byte[]{(byte) value}, 0, 1);
        }

        @Override
        public void write(byte[] bytes, int offset, int count) throws IOException {
            int done = 0;
            while (done < count) {
                if (!buffer.hasRemaining()) {
                    writePiece();
                }
                int part = Math.min(count - done, buffer.remaining());
                buffer.put(bytes, offset + done, part);
                done += part;
            }
        }

        void writePiece() throws IOException {
            files.requireRoom(buffer.position());
            checksums.add(SnapshotManifest.checksum(buffer.flip()));
            StateFiles.writePiece(channel, buffer, length);
            length += buffer.limit();
            buffer.clear();
        }
    }
}
