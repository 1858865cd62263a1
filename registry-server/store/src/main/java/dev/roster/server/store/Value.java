package dev.roster.server.store;

import dev.roster.server.store.StoreException.InvalidCommandException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A value: 0 to {@value #MAX_BYTES} bytes. Immutable.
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

    private final byte[] first;

    /** What follows the first piece; all pieces but the last are full. */
    private final byte @Nullable [][] more;

    private Value(byte[] bytes) {
        if (bytes.length <= PIECE_BYTES) {
            this.first = bytes;
            this.more = null;
            return;
        }
        this.first = Arrays.copyOf(bytes, PIECE_BYTES);
        this.more = new byte[(bytes.length - 1) / PIECE_BYTES][];
        for (int i = 0; i < more.length; i++) {
            int start = (i + 1) * PIECE_BYTES;
            more[i] = Arrays.copyOfRange(bytes, start, Math.min(start + PIECE_BYTES, bytes.length));
        }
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
        int order = Arrays.compareUnsigned(first, other.first);
        if (order != 0) {
            return order;
        }
        // Null (no further pieces) sorts first.
        return Arrays.compare(more, other.more, Arrays::compareUnsigned);
    }

    /** Returns the bytes, possibly without copying: they must not be changed. */
    byte[] bytes() {
        return more == null ? first : toBytes();
    }

    /** Returns a copy of the bytes. */
    public byte[] toBytes() {
        byte[] bytes = new byte[size()];
        copyTo(bytes, 0);
        return bytes;
    }

    /** Returns the bytes for reading. Only a value that lies in several pieces is copied for it. */
    public ByteBuffer asBuffer() {
        return ByteBuffer.wrap(bytes()).asReadOnlyBuffer();
    }

    /** Returns the arrays that hold the bytes, in order and without copying. <b>They must not be changed.</b> */
    public List<byte[]> unsafePieces() {
        return more == null ? List.of(first) : Stream.concat(Stream.of(first), Arrays.stream(more)).toList();
    }

    /** Copies the bytes into an array, from an offset on. */
    public void copyTo(byte[] target, int offset) {
        System.arraycopy(first, 0, target, offset, first.length);
        if (more != null) {
            int next = offset + PIECE_BYTES;
            for (byte[] piece : more) {
                System.arraycopy(piece, 0, target, next, piece.length);
                next += PIECE_BYTES;
            }
        }
    }

    /** Returns the number of bytes. */
    public int size() {
        return more == null ? first.length : more.length * PIECE_BYTES + more[more.length - 1].length;
    }

    /** Returns the bytes as UTF-8 text. */
    public String utf8() {
        return new String(bytes(), StandardCharsets.UTF_8);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Value that && Arrays.equals(first, that.first) && Arrays.deepEquals(more, that.more);
    }

    @Override
    public int hashCode() {
        return 31 * Arrays.hashCode(first) + Arrays.deepHashCode(more);
    }

    @Override
    public String toString() {
        return "Value[" + size() + " B]";
    }
}
