package dev.roster.server.agent.relay;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An event of a merged stream. It counts once against the memory budget, until its last holder closes it. Thread-safe. */
final class SharedEvent implements AutoCloseable {
    private static final int MAX_BYTES = 32 << 20;
    private static final int HEAD_BYTES = 64;
    private static final Pattern HEAD = Pattern.compile("id: (\\d{1,18})\nevent: (\\w+)\n");

    private final byte[] bytes;
    private final Buffer budget;
    private final long revision;
    private final boolean change;
    private final AtomicInteger holders = new AtomicInteger(1);

    private SharedEvent(byte[] bytes, Buffer budget) {
        this.bytes = bytes;
        this.budget = budget;
        Matcher head = HEAD.matcher(new String(bytes, 0, Math.min(bytes.length, HEAD_BYTES), StandardCharsets.UTF_8));
        boolean hasId = head.lookingAt();
        this.revision = hasId ? Long.parseLong(head.group(1)) : -1;
        this.change = hasId && head.group(2).equals("change");
    }

    /** Reads complete events until the stream ends. The consumer must {@link #retain} those that it keeps. */
    static void readAll(InputStream stream, Semaphore room, Consumer<SharedEvent> consumer)
            throws IOException, RelayError {
        try (Buffer partial = new Buffer(room, MAX_BYTES)) {
            byte[] piece = new byte[Buffer.PIECE_BYTES];
            byte previous = 0;
            for (int count = stream.read(piece); count >= 0; count = stream.read(piece)) {
                int start = 0;
                for (int i = 0; i < count; i++) {
                    if (piece[i] == '\n' && previous == '\n') {
                        append(partial, piece, start, i + 1);
                        start = i + 1;
                        emit(partial, room, consumer);
                    }
                    previous = piece[i];
                }
                append(partial, piece, start, count);
            }
        }
    }

    private static void append(Buffer partial, byte[] piece, int from, int to) throws RelayError {
        if (!partial.add(piece, from, to - from)) {
            throw Buffer.noRoom();
        }
    }

    private static void emit(Buffer complete, Semaphore room, Consumer<SharedEvent> consumer) throws RelayError {
        try (SharedEvent event = new SharedEvent(complete.toArray(), new Buffer(room, MAX_BYTES))) {
            complete.clear();
            event.budget.reserve(event.bytes.length);
            consumer.accept(event);
        }
    }

    byte[] bytes() {
        return bytes;
    }

    /** Returns its id, or -1 if it has none. */
    long revision() {
        return revision;
    }

    /** Returns whether a client at this revision needs it. Progress repeats a revision, as a sign of life. */
    boolean isDueAfter(long position) {
        return revision < 0 || revision > position || (revision == position && !change);
    }

    SharedEvent retain() {
        holders.incrementAndGet();
        return this;
    }

    @Override
    public void close() {
        if (holders.decrementAndGet() == 0) {
            budget.close();
        }
    }
}
