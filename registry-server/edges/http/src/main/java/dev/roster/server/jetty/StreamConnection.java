package dev.roster.server.jetty;

import dev.roster.server.web.ResponseStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.concurrent.Executor;
import org.eclipse.jetty.io.AbstractConnection;
import org.eclipse.jetty.io.Connection;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.IteratingCallback;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A connection that only sends the body of its last response. It reads to notice a disconnect at once. */
final class StreamConnection extends AbstractConnection implements ResponseStream, Connection.UpgradeTo {
    /** The most that is copied for one connection; the rest of a write stays shared with other streams. */
    private static final int CHUNK_BYTES = 16_000;

    /** A client has nothing more to send, but some add a line break to their request. */
    private static final int MAX_IGNORED_BYTES = 256;

    private static final Logger log = LoggerFactory.getLogger(StreamConnection.class);

    private final boolean chunked;
    private final ResponseStream.Listener listener;
    private volatile boolean ready = true;
    private int ignored;

    StreamConnection(EndPoint end, Executor executor, boolean chunked, ResponseStream.Listener listener) {
        super(end, executor);
        this.chunked = chunked;
        this.listener = listener;
    }

    @Override
    public void onUpgradeTo(ByteBuffer unread) {
        ignored = unread.remaining();
    }

    @Override
    public void onOpen() {
        super.onOpen();
        fillInterested();
        listener.onReady(this);
    }

    @Override
    public boolean isReady() {
        return ready;
    }

    @Override
    public String peerAddress() {
        return getEndPoint().getRemoteSocketAddress() instanceof InetSocketAddress peer
                ? peer.getAddress().getHostAddress()
                : "";
    }

    @Override
    public void write(byte[] bytes) {
        try {
            for (int from = 0; from < bytes.length; from += CHUNK_BYTES) {
                ByteBuffer chunk = chunk(bytes, from);
                if (!getEndPoint().flush(chunk)) {
                    ready = false;
                    getEndPoint().write(new Remainder(bytes, from + CHUNK_BYTES).start(), chunk);
                    return;
                }
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Frames a part of a write (RFC 9112, section 7.1). */
    private ByteBuffer chunk(byte[] bytes, int from) {
        int length = Math.min(CHUNK_BYTES, bytes.length - from);
        if (!chunked) {
            return ByteBuffer.wrap(bytes, from, length);
        }
        byte[] size = Integer.toHexString(length).getBytes(StandardCharsets.ISO_8859_1);
        byte[] chunk = Arrays.copyOf(size, size.length + length + 4);
        System.arraycopy(bytes, from, chunk, size.length + 2, length);
        chunk[size.length] = chunk[chunk.length - 2] = '\r';
        chunk[size.length + 1] = chunk[chunk.length - 1] = '\n';
        return ByteBuffer.wrap(chunk);
    }

    @Override
    public void end() {
        if (ready && chunked) {
            ready = false;
            getEndPoint().write(Callback.from(this::close), chunk(new byte[0], 0));
        } else {
            close();
        }
    }

    @Override
    public void onFillable() {
        try {
            int count = getEndPoint().fill(BufferUtil.allocate(MAX_IGNORED_BYTES));
            ignored += count;
            if (count < 0 || ignored > MAX_IGNORED_BYTES) {
                close();
            } else {
                fillInterested();
            }
        } catch (IOException e) {
            fail(e);
        }
    }

    /** Also called at the idle timeout, when the client has stopped reading. */
    @Override
    public void onFillInterestedFailed(Throwable cause) {
        fail(cause);
    }

    @Override
    public void onClose(@Nullable Throwable cause) {
        super.onClose(cause);
        listener.onClosed();
    }

    private void fail(Throwable cause) {
        log.debug("The connection of a stream has ended", cause);
        ready = false;
        getEndPoint().close(cause);
        listener.onClosed();
    }

    /** Sends the rest of a write as fast as the client reads. */
    private final class Remainder extends IteratingCallback {
        private final byte[] bytes;
        private int from;

        Remainder(byte[] bytes, int from) {
            this.bytes = bytes;
            this.from = from;
        }

        Callback start() {
            return Callback.from(InvocationType.BLOCKING, this::iterate, StreamConnection.this::fail);
        }

        @Override
        protected Action process() {
            if (from >= bytes.length) {
                return Action.SUCCEEDED;
            }
            ByteBuffer chunk = chunk(bytes, from);
            from += CHUNK_BYTES;
            getEndPoint().write(this, chunk);
            return Action.SCHEDULED;
        }

        @Override
        protected void onCompleteSuccess() {
            ready = true;
            listener.onReady(StreamConnection.this);
        }

        @Override
        protected void onCompleteFailure(Throwable cause) {
            fail(cause);
        }
    }
}
