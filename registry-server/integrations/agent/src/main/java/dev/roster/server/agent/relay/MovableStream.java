package dev.roster.server.agent.relay;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.charset.StandardCharsets;
import java.util.function.Consumer;

/**
 * A server's watch stream that ends within a {@code move} event. Readers drop an unfinished event and resume, so the
 * agent moves while its applications, which never see the event, stay with it.
 */
final class MovableStream extends InputStream {

    /** No event's data can contain this, because JSON has no raw line breaks. */
    private static final String START = "\nevent: move\ndata:";

    private static final int MAX_DATA_BYTES = 4096;

    private final InputStream source;
    private final Consumer<String> onMove;
    private final ByteArrayOutputStream data = new ByteArrayOutputStream(0);

    /** A stream begins as if after a line break. */
    private int matched = 1;
    private boolean ended;

    /** @param onMove receives the event's data, after everything before it has been read */
    MovableStream(InputStream source, Consumer<String> onMove) {
        this.source = source;
        this.onMove = onMove;
    }

    @Override
    public int read() throws IOException {
        byte[] one = new byte[1];
        return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
    }

    @Override
    public int read(byte[] into, int offset, int length) throws IOException {
        if (matched == START.length()) {
            if (!ended) {
                ended = true;
                onMove.accept(readData());
            }
            return -1;
        }
        int count = source.read(into, offset, length);
        for (int i = 0; i < count; i++) {
            byte next = into[offset + i];
            matched = next == START.charAt(matched) ? matched + 1 : next == '\n' ? 1 : 0;
            if (matched == START.length()) {
                data.write(into, offset + i + 1, count - i - 1);
                return i + 1;
            }
        }
        return count;
    }

    private String readData() throws IOException {
        InputStream rest = new SequenceInputStream(new ByteArrayInputStream(data.toByteArray()), source);
        data.reset();
        for (int next = rest.read(); next >= 0 && next != '\n' && data.size() < MAX_DATA_BYTES; next = rest.read()) {
            data.write(next);
        }
        return data.toString(StandardCharsets.UTF_8);
    }

    @Override
    public void close() throws IOException {
        source.close();
    }
}
