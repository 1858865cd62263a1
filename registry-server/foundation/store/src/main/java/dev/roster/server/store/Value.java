package dev.roster.server.store;

import dev.roster.server.store.StoreException.InvalidCommandException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * A value: 0 to {@value #MAX_BYTES} bytes. The bytes never change, but they may {@linkplain #moveTo move} out of the heap.
 */
public final class Value implements Comparable<Value> {

    /** Maximum size in bytes: a configuration item of 1 MiB with its description fits twice. */
    public static final int MAX_BYTES = 2 * 1024 * 1024;

    /** No bytes. */
    public static final Value EMPTY = new Value(new byte[0]);

    /**
     * Maximum size of one array. G1 reserves whole regions for an array of half a region or more, and a small heap has
     * 1 MiB regions: a value of 513 KiB would take twice its size.
     */
    static final int PIECE_BYTES = 128 * 1024 - 16;

    /** A {@code byte[]} of one piece, a {@code byte[][]} whose pieces are full but for the last, or an {@link External}. */
    private volatile Object content;

    /** A copy of a value's bytes outside the heap. */
    public interface External {

        int size();

        /** Returns the CRC-32C that each read is verified with. */
        int checksum();

        /**
         * Returns the bytes in a new array, or null if this copy was released after the value had moved elsewhere.
         *
         * @throws CorruptStateException if the copy is damaged
         */
        byte @Nullable [] read();
    }

    private Value(byte[] bytes) {
        this.content = inPieces(bytes);
    }

    private static Object inPieces(byte[] bytes) {
        if (bytes.length <= PIECE_BYTES) {
            return bytes;
        }
        byte[][] pieces = new byte[Math.ceilDiv(bytes.length, PIECE_BYTES)][];
        Arrays.setAll(pieces,
                i -> Arrays.copyOfRange(bytes, i * PIECE_BYTES, Math.min((i + 1) * PIECE_BYTES, bytes.length)));
        return pieces;
    }

    /** Reads from an equal copy from now on. Only the storage engine moves values, on one thread at a time. */
    public void moveTo(External copy) {
        content = copy;
    }

    /** Undoes {@link #moveTo}. */
    public void moveToHeap() {
        content = inPieces(bytes());
    }

    /** Returns where the bytes are, or null if they are in the heap. */
    public @Nullable External external() {
        return content instanceof External copy ? copy : null;
    }

    /** Returns a {@code byte[]} of any length, or a {@code byte[][]}. */
    private Object load() {
        Object loaded;
        do {
            Object present = content;
            loaded = present instanceof External copy ? copy.read() : present;
        } while (loaded == null);
        return loaded;
    }

    private byte[][] pieces() {
        Object loaded = load();
        Object split = loaded instanceof byte[] whole ? inPieces(whole) : loaded;
        return split instanceof byte[] only ? new byte[][]{only} : (byte[][]) split;
    }

    /**
     * Returns a value of a copy of these bytes.
     *
     * @throws InvalidCommandException if there are too many
     */
    public static Value of(byte[] bytes) {
        return wrap(bytes.clone());
    }

    /** Returns a value of a copy of what remains in a buffer, as {@link #of(byte[])} does. The buffer stays as it is. */
    public static Value of(ByteBuffer buffer) {
        byte[] bytes = new byte[buffer.remaining()];
        buffer.get(buffer.position(), bytes);
        return wrap(bytes);
    }

    /** Returns a value of these bytes, which must not change from now on. */
    static Value wrap(byte[] bytes) {
        if (bytes.length > MAX_BYTES) {
            throw new InvalidCommandException("value", bytes.length + " bytes", "at most " + MAX_BYTES + " bytes");
        }
        return new Value(bytes);
    }

    /** Returns the value of a text in UTF-8. */
    public static Value of(String text) {
        return wrap(text.getBytes(StandardCharsets.UTF_8));
    }

    /** Compares byte by byte, unsigned; a prefix comes first. */
    @Override
    public int compareTo(Value other) {
        return content instanceof byte[] mine && other.content instanceof byte[] theirs
                ? Arrays.compareUnsigned(mine, theirs)
                : Arrays.compare(pieces(), other.pieces(), Arrays::compareUnsigned);
    }

    /** Returns the bytes, possibly without copying: they must not be changed. */
    byte[] bytes() {
        return load() instanceof byte[] whole ? whole : toBytes();
    }

    /** Returns a copy of the bytes. */
    public byte[] toBytes() {
        byte[] bytes = new byte[size()];
        copyTo(bytes, 0);
        return bytes;
    }

    /** Returns the bytes for reading. Only a value that is in several pieces or outside the heap is copied. */
    public ByteBuffer asBuffer() {
        return ByteBuffer.wrap(bytes()).asReadOnlyBuffer();
    }

    /** Returns the arrays that hold the bytes, in order; those in the heap are not copied. <b>They must not be changed.</b> */
    public List<byte[]> unsafePieces() {
        return List.of(pieces());
    }

    /** Copies the bytes into an array, from an offset on. */
    public void copyTo(byte[] target, int offset) {
        Object loaded = load();
        if (loaded instanceof byte[] whole) {
            System.arraycopy(whole, 0, target, offset, whole.length);
            return;
        }
        int next = offset;
        for (byte[] piece : (byte[][]) loaded) {
            System.arraycopy(piece, 0, target, next, piece.length);
            next += PIECE_BYTES;
        }
    }

    /** Returns the CRC-32C of the bytes, without reading them if they are outside the heap. */
    public int checksum() {
        if (content instanceof External copy) {
            return copy.checksum();
        }
        CRC32C crc = new CRC32C();
        for (byte[] piece : pieces()) {
            crc.update(piece);
        }
        return (int) crc.getValue();
    }

    /** Returns the number of bytes. */
    public int size() {
        Object present = content;
        if (present instanceof byte[] whole) {
            return whole.length;
        }
        return present instanceof byte[][] pieces
                ? (pieces.length - 1) * PIECE_BYTES + pieces[pieces.length - 1].length
                : ((External) present).size();
    }

    /** Returns the bytes as UTF-8 text. */
    public String utf8() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return this == other || (other instanceof Value that && size() == that.size() && compareTo(that) == 0);
    }

    @Override
    public int hashCode() {
        return Arrays.deepHashCode(pieces());
    }

    @Override
    public String toString() {
        return "Value[" + size() + " B]";
    }
}
