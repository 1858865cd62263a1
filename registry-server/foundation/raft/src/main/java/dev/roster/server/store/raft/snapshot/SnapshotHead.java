package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.CorruptStateException;
import io.atomix.storage.buffer.HeapBuffer;
import java.io.IOException;
import java.nio.ByteBuffer;

/**
 * The content of an Atomix snapshot that holds a manifest: a few kilobytes, which members pass on unchanged.
 *
 * @param content must not be changed
 */
@SuppressWarnings("ArrayRecordComponent")
public // never compared
record SnapshotHead(byte[] content, SnapshotManifest manifest) {

    /**
     * Verifies every byte, and reads the manifest.
     *
     * @throws CorruptStateException if the content is damaged or has no manifest
     */
    public static SnapshotHead of(byte[] content) {
        try {
            HeapBuffer input = HeapBuffer.wrap(content);
            int length = input.readInt();
            SnapshotInspection.skipHeader(input);
            ByteBuffer header = ByteBuffer.wrap(content).limit(input.position()).position(Integer.BYTES);
            SnapshotManifest manifest = SnapshotManifest.read(SnapshotSeal.reader(input));
            if (manifest != null && length == content.length - Integer.BYTES
                    && manifest.headerChecksum() == SnapshotManifest.checksum(header)) {
                return new SnapshotHead(content, manifest);
            }
        } catch (IOException | RuntimeException e) {
            throw new CorruptStateException("the manifest can't be read: " + e);
        }
        throw new CorruptStateException("the manifest does not match the header in front of it");
    }
}
