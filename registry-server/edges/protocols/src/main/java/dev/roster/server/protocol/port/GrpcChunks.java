package dev.roster.server.protocol.port;

import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Stream;
import java.nio.ByteBuffer;

/**
 * Sends one gRPC message in chunks, as DATA frames of its call's HTTP/2 stream. The library can only send a message by
 * copying all of it into buffers first. Headers and status remain its job. Confined to the connection's thread.
 */
public final class GrpcChunks {
    private final BoundedCall<?, ?> call;
    private final Connection connection;
    private final ChannelHandlerContext context;
    private final Http2ConnectionHandler http2;

    /** What precedes the first chunk: a flag for compression and the length of the message. */
    private byte[] prefix;
    private boolean writing;

    /**
     * Sends the headers of a call, which is then to get exactly this many bytes.
     *
     * @param call as the port has given it to its handler. Its method must be declared as streaming responses, or the
     *     library would hold the headers back, and miss the message
     */
    public GrpcChunks(ServerCall<?, ?> call, int messageBytes) {
        this.call = (BoundedCall<?, ?>) call;
        this.connection = Connection.of(call);
        this.context = connection.http2();
        this.http2 = (Http2ConnectionHandler) context.handler();
        this.prefix = ByteBuffer.allocate(1 + Integer.BYTES).put((byte) 0).putInt(messageBytes).array();
        call.sendHeaders(new Metadata());
    }

    /** Returns whether a chunk may be written. If not, the call's listener gets {@code onReady} later, or is cancelled. */
    public boolean isReady() {
        Http2Stream stream = http2.connection().stream(call.streamId());
        if (writing || stream == null || call.isClosed()) {
            return false;
        }
        // The headers pass the library's queue, which a chunk would overtake.
        if (stream.isHeadersSent() && connection.hasRoom()) {
            return true;
        }
        connection.pushLater(call::signalReady);
        return false;
    }

    /** Writes the next bytes of the message. They must not be modified until it is ready again. */
    public void write(ByteBuffer chunk) {
        ByteBuf data = Unpooled.wrappedBuffer(ByteBuffer.wrap(prefix), chunk);
        int bytes = data.readableBytes();
        prefix = new byte[0];
        writing = true;
        connection.hold(bytes);
        http2.encoder().writeData(context, call.streamId(), data, 0, false, context.newPromise())
                .addListener(written -> {
                    connection.release(bytes);
                    if (written.isSuccess()) {
                        writing = false;
                        call.signalReady();
                    }
                });
        context.channel().flush();
    }
}
