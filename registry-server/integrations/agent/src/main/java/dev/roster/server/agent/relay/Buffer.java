package dev.roster.server.agent.relay;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.util.concurrent.Semaphore;

/** A buffer that counts against the memory budget of all requests until it is cleared or closed. Not thread-safe. */
final class Buffer implements AutoCloseable {
    static final int PIECE_BYTES = 16 * 1024;

    private final Semaphore room;
    private final int maxBytes;
    private ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    private int counted;

    /** @param room the shared budget, with one permit per byte */
    Buffer(Semaphore room, int maxBytes) {
        this.room = room;
        this.maxBytes = maxBytes;
    }

    /** Always appends; returns whether the bytes were within the limits. If not, nothing more may be added. */
    boolean add(byte[] piece, int offset, int length) {
        bytes.write(piece, offset, length);
        boolean fits = !isTooLarge() && room.tryAcquire(length);
        counted += fits ? length : 0;
        return fits;
    }

    /** Reads while there is room; returns whether it reached the end. */
    boolean fill(InputStream source) throws IOException {
        byte[] piece = new byte[PIECE_BYTES];
        for (int count = source.read(piece); count >= 0; count = source.read(piece)) {
            if (!add(piece, 0, count)) {
                return false;
            }
        }
        return true;
    }

    /** Reserves budget for bytes held elsewhere, such as a cached response, capped at this buffer's maximum. */
    void reserve(long length) throws RelayError {
        int permits = Math.clamp(length, 0, maxBytes);
        if (!room.tryAcquire(permits)) {
            throw noRoom();
        }
        counted += permits;
    }

    static RelayError noRoom() {
        return new RelayError(RelayError.Kind.OVERLOADED,
                "The agent's request memory is exhausted: try again");
    }

    boolean isTooLarge() {
        return bytes.size() > maxBytes;
    }

    /** Returns the bytes, which still count against the budget. */
    byte[] toArray() {
        return bytes.toByteArray();
    }

    /** Empties it. It may be filled again. */
    void clear() {
        room.release(counted);
        counted = 0;
        bytes = new ByteArrayOutputStream();
    }

    @Override
    public void close() {
        clear();
    }
}
