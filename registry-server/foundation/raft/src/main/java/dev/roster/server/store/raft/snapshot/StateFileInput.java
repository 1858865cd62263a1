package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.ImageFile;
import dev.roster.server.store.Value;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.util.function.ObjLongConsumer;

/** Reads an image from a state file. Each piece is verified before any of its bytes is returned. */
final class StateFileInput extends DataInputStream implements ImageFile {

    private final Pieces pieces;
    private final ObjLongConsumer<Value> cold;

    /** @param cold receives each cold value with its offset */
    StateFileInput(StateFiles files, SnapshotManifest manifest, ObjLongConsumer<Value> cold) {
        super(new Pieces(files, manifest));
        this.pieces = (Pieces) in;
        this.cold = cold;
    }

    @Override
    public void locate(Value value, int distance) {
        cold.accept(value, pieces.position + distance);
    }

    private static final class Pieces extends InputStream {

        private final StateFiles files;
        private final SnapshotManifest manifest;
        private final ByteBuffer buffer;
        private int next;
        private long position;

        Pieces(StateFiles files, SnapshotManifest manifest) {
            this.files = files;
            this.manifest = manifest;
            this.buffer = ByteBuffer.allocate(manifest.sizeOf(0)).limit(0);
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
        }

        @Override
        public int read(byte[] bytes, int offset, int length) throws IOException {
            if (length > 0 && !buffer.hasRemaining()) {
                if (next == manifest.pieces()) {
                    return -1;
                }
                files.readPiece(manifest, next++, buffer);
            }
            int part = Math.min(length, buffer.remaining());
            buffer.get(bytes, offset, part);
            position += part;
            return part;
        }
    }
}
