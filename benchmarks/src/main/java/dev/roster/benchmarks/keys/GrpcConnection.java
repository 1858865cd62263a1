package dev.roster.benchmarks.keys;

import static java.nio.charset.StandardCharsets.US_ASCII;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.channels.SocketChannel;
import java.util.List;

/**
 * A connection that calls one method of gRPC, one call at a time. It writes the frames of HTTP/2 (RFC 9113) itself, because the
 * client shares the processors with the servers, and a library would take as much of them as a server does.
 *
 * <p>It decodes no headers: a call that ends without a message was refused. It has less than 64 KiB of requests under way, and
 * so need not heed the server's windows.
 */
final class GrpcConnection {

    private static final byte[] PREFACE = "PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n".getBytes(US_ASCII);
    private static final int FRAME_HEADER_BYTES = 9;
    private static final int MESSAGE_HEADER_BYTES = 5;
    private static final int BUFFER_BYTES = 64 * 1024;
    private static final int WINDOW_BYTES = 1 << 30;

    private static final int DATA = 0;
    private static final int HEADERS = 1;
    private static final int RST_STREAM = 3;
    private static final int SETTINGS = 4;
    private static final int PING = 6;
    private static final int GOAWAY = 7;
    private static final int WINDOW_UPDATE = 8;

    private static final int END_STREAM = 1;
    private static final int ACK = 1;
    private static final int END_HEADERS = 4;
    private static final short INITIAL_WINDOW_SIZE = 4;

    /** Of HPACK (RFC 7541, section 6): a header by its place in the table, and one that is to be added to it. */
    private static final int INDEXED = 0x80;
    private static final byte TO_BE_INDEXED = 0x40;
    private static final int LAST_STATIC_INDEX = 61;

    private final SocketChannel channel;
    private final String method;
    private final Listener listener;
    private final ByteBuffer in = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final ByteBuffer out = ByteBuffer.allocateDirect(BUFFER_BYTES);
    private final List<String> headers;
    private ByteBuffer messages = ByteBuffer.allocate(1024);
    private int stream = -1;
    private boolean open;
    private boolean answered;
    private int unacknowledgedBytes;

    /** Told of what comes, by the thread that calls {@link #read}. */
    interface Listener {

        /** Takes a message, whose bytes are valid during this call only. */
        void message(ByteBuffer message) throws IOException;

        /** The call has ended after at least one message. */
        void ended() throws IOException;
    }

    /**
     * Connects. The selector's key has this connection attached.
     *
     * @param method such as {@code KV/Put}
     */
    GrpcConnection(Selector selector, int port, String method, Listener listener) throws IOException {
        this.method = method;
        this.listener = listener;
        headers = List.of(":method", "POST", ":scheme", "http", ":path", "/etcdserverpb." + method, ":authority",
                "127.0.0.1:" + port, "content-type", "application/grpc", "te", "trailers");
        channel = SocketChannel.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), port));
        channel.setOption(StandardSocketOptions.TCP_NODELAY, true).configureBlocking(false).register(selector,
                SelectionKey.OP_READ, this);
        out.put(PREFACE);
        frame(Short.BYTES + Integer.BYTES, SETTINGS, 0, 0).putShort(INITIAL_WINDOW_SIZE).putInt(WINDOW_BYTES);
        frame(Integer.BYTES, WINDOW_UPDATE, 0, 0).putInt(WINDOW_BYTES);
    }

    /**
     * Sends a message, and begins a call for it unless one is open.
     *
     * @param last whether the call has no further ones
     */
    void send(byte[] message, boolean last) throws IOException {
        if (!open) {
            begin();
        }
        frame(MESSAGE_HEADER_BYTES + message.length, DATA, last ? END_STREAM : 0, stream).put((byte) 0)
                .putInt(message.length).put(message);
        flush();
    }

    /** Reads what has come, and tells the listener. */
    void read() throws IOException {
        if (channel.read(in) < 0) {
            throw new IOException("the server has closed a connection for " + method);
        }
        in.flip();
        while (in.remaining() >= FRAME_HEADER_BYTES
                && in.remaining() >= FRAME_HEADER_BYTES + (in.getInt(in.position()) >>> Byte.SIZE)) {
            int lengthAndType = in.getInt();
            int flags = in.get();
            int ofStream = in.getInt();
            ByteBuffer payload = in.slice(in.position(), lengthAndType >>> Byte.SIZE);
            in.position(in.position() + payload.remaining());
            if (ofStream == 0 || (open && ofStream == stream)) {
                received(lengthAndType & 0xFF, flags, payload);
            }
        }
        in.compact();
        flush();
    }

    private void begin() {
        stream += 2;
        open = true;
        answered = false;
        int count = headers.size() / 2;
        if (stream > 1) {
            frame(count, HEADERS, END_HEADERS, stream);
            for (int i = count; i > 0; i--) {
                out.put((byte) (INDEXED | (LAST_STATIC_INDEX + i)));
            }
            return;
        }
        frame(count + headers.stream().mapToInt(text -> 1 + text.length()).sum(), HEADERS, END_HEADERS, stream);
        for (int i = 0; i < headers.size(); i++) {
            if (i % 2 == 0) {
                out.put(TO_BE_INDEXED);
            }
            out.put((byte) headers.get(i).length()).put(headers.get(i).getBytes(US_ASCII));
        }
    }

    private void received(int type, int flags, ByteBuffer payload) throws IOException {
        if (type == DATA) {
            acknowledge(payload.remaining());
            collect(payload);
        } else if (type == HEADERS && (flags & END_STREAM) != 0) {
            if (!answered) {
                throw new IOException(method + " was refused: " + legible(payload));
            }
            open = false;
            listener.ended();
        } else if (type == SETTINGS && (flags & ACK) == 0) {
            frame(0, SETTINGS, ACK, 0);
        } else if (type == PING && (flags & ACK) == 0) {
            frame(payload.remaining(), PING, ACK, 0).put(payload);
        } else if (type == RST_STREAM || type == GOAWAY) {
            throw new IOException(method + " was ended by a frame of type " + type + ": " + legible(payload));
        }
    }

    private void acknowledge(int bytes) {
        unacknowledgedBytes += bytes;
        if (unacknowledgedBytes > WINDOW_BYTES / 2) {
            frame(Integer.BYTES, WINDOW_UPDATE, 0, 0).putInt(unacknowledgedBytes);
            frame(Integer.BYTES, WINDOW_UPDATE, 0, stream).putInt(unacknowledgedBytes);
            unacknowledgedBytes = 0;
        }
    }

    private void collect(ByteBuffer data) throws IOException {
        if (messages.remaining() < data.remaining()) {
            messages = ByteBuffer.allocate(2 * messages.capacity() + data.remaining()).put(messages.flip());
        }
        int end = messages.put(data).position();
        int at = 0;
        while (end - at >= MESSAGE_HEADER_BYTES && end - at >= MESSAGE_HEADER_BYTES + messages.getInt(at + 1)) {
            int length = messages.getInt(at + 1);
            answered = true;
            listener.message(messages.slice(at + MESSAGE_HEADER_BYTES, length));
            at += MESSAGE_HEADER_BYTES + length;
        }
        if (at > 0) {
            messages.flip().position(at).compact();
        }
    }

    private ByteBuffer frame(int length, int type, int flags, int ofStream) {
        return out.putInt((length << Byte.SIZE) | type).put((byte) flags).putInt(ofStream);
    }

    private void flush() throws IOException {
        out.flip();
        while (out.hasRemaining()) {
            channel.write(out);
        }
        out.clear();
    }

    private static String legible(ByteBuffer payload) {
        return US_ASCII.decode(payload).toString().replaceAll("\\P{Print}+", " ");
    }
}
