package dev.roster.server.store.raft.snapshot;

import dev.roster.server.store.ValueReader;
import dev.roster.server.store.ValueWriter;
import dev.roster.server.store.raft.disk.MemberDirectory;
import dev.roster.server.store.raft.snapshot.SnapshotSeal.SealedInput;
import java.io.DataOutput;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.IntStream;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * Describes a state file. From data version 6 on, Atomix's snapshot holds this in place of the state.
 *
 * @param index the last entry that the state covers
 * @param headerChecksum CRC-32C of what Atomix writes in front of the seal: the service and its sessions
 * @param length bytes of the state file
 * @param pieceBytes size of each piece but the last
 * @param checksums CRC-32C of each piece
 * @param fileName name of the state file, the same on all members that have the same bytes
 */
public record SnapshotManifest(long index, int headerChecksum, long length, int pieceBytes, List<Integer> checksums,
        String fileName) {

    public static final String FILE_SUFFIX = ".state";

    /** "RSTM": Roster state manifest. An image in the same place begins with "RSTB". */
    private static final int MAGIC = 0x5253544d;

    private static final int FORMAT = 1;

    SnapshotManifest(long index, int headerChecksum, long length, int pieceBytes, List<Integer> checksums) {
        this(index, headerChecksum, length, pieceBytes, checksums, nameOf(index, checksums));
    }

    private static String nameOf(long index, List<Integer> checksums) {
        ByteBuffer all = ByteBuffer.allocate(checksums.size() * Integer.BYTES);
        checksums.forEach(all::putInt);
        return MemberDirectory.GROUP + "-" + index + "-" + HexFormat.of().toHexDigits(checksum(all.flip()))
                + FILE_SUFFIX;
    }

    public int pieces() {
        return checksums.size();
    }

    public long offsetOf(int piece) {
        return (long) piece * pieceBytes;
    }

    public int sizeOf(int piece) {
        return (int) Math.min(pieceBytes, length - offsetOf(piece));
    }

    public boolean matches(int piece, ByteBuffer bytes) {
        return bytes.remaining() == sizeOf(piece) && checksum(bytes) == checksums.get(piece);
    }

    /** Returns the CRC-32C of the remaining bytes, without consuming them. */
    public static int checksum(ByteBuffer bytes) {
        CRC32C crc = new CRC32C();
        crc.update(bytes.duplicate());
        return (int) crc.getValue();
    }

    public void writeTo(DataOutput output) throws IOException {
        ValueWriter fields = new ValueWriter(FORMAT).number(index).number(headerChecksum).number(length)
                .number(pieceBytes).count(pieces());
        checksums.forEach(fields::number);
        output.writeInt(MAGIC);
        output.write(fields.toBytes());
    }

    /** Reads a manifest and verifies its seal. Returns null, and consumes nothing, if the seal holds the state itself. */
    static @Nullable SnapshotManifest read(SealedInput sealed) throws IOException {
        if (!sealed.startsWith(MAGIC)) {
            return null;
        }
        sealed.skipNBytes(Integer.BYTES);
        ValueReader fields = new ValueReader(sealed.readAllBytes(), FORMAT);
        SnapshotManifest manifest = new SnapshotManifest(fields.number("index"), (int) fields.number("header checksum"),
                fields.number("length"), (int) fields.number("piece size"),
                IntStream.range(0, fields.count("pieces")).mapToObj(_ -> (int) fields.number("checksum")).toList());
        fields.end();
        return manifest;
    }
}
