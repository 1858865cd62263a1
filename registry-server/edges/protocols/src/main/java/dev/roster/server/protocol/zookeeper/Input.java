package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.Acl;
import dev.roster.server.kv.znodes.Acl.Identity;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Reads the fields of a message, in ZooKeeper's encoding Jute. Nothing is allocated by a length before that many bytes are there. */
final class Input {

    /** About what the objects for one element of a list take. */
    private static final int ELEMENT_BYTES = 128;

    private final ByteBuffer bytes;
    private int elements;

    /** A message ends before its fields do, or has one that makes the rest unreadable. */
    static final class MalformedException extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    Input(byte[] message) {
        this.bytes = ByteBuffer.wrap(message);
    }

    /** Returns the memory that the lists take which were read: it can be many times that of the message. */
    long objectBytes() {
        return (long) elements * ELEMENT_BYTES;
    }

    boolean hasMore() {
        return bytes.hasRemaining();
    }

    boolean flag() {
        return having(1).get() != 0;
    }

    int int32() {
        return having(Integer.BYTES).getInt();
    }

    long int64() {
        return having(Long.BYTES).getLong();
    }

    /** Returns a part of the message, not a copy. */
    @Nullable
    ByteBuffer buffer() {
        int length = int32();
        if (length == -1) {
            return null;
        }
        int from = having(length).position();
        return bytes.position(from + length).slice(from, length);
    }

    /** Null reads as empty. */
    String text() {
        ByteBuffer text = buffer();
        return text == null
                ? ""
                : new String(text.array(), text.arrayOffset(), text.remaining(), StandardCharsets.UTF_8);
    }

    /** Null reads as empty. */
    <T> List<T> list(Supplier<T> element) {
        List<T> list = new ArrayList<>();
        for (int left = int32(); left > 0; left--) {
            list.add(element.get());
            elements++;
        }
        return list;
    }

    Acl acl() {
        return new Acl(list(() -> new Acl.Entry(int32(), new Identity(text(), text()))));
    }

    /** Reads the steps of a multi, each by its type. */
    <T> List<T> steps(Function<OpCode, T> step) {
        List<T> steps = new ArrayList<>();
        while (true) {
            OpCode type = OpCode.of(int32());
            boolean done = flag();
            int _ = int32();
            if (done) {
                return steps;
            }
            steps.add(step.apply(type));
            elements++;
        }
    }

    private ByteBuffer having(int length) {
        if (length < 0 || length > bytes.remaining()) {
            throw new MalformedException();
        }
        return bytes;
    }
}
