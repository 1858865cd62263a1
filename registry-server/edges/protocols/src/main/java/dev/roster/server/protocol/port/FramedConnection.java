package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.Peer;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.flush.FlushConsolidationHandler;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslHandshakeCompletionEvent;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A connection that carries {@link Frames}. It stops reading while its client leaves responses unread, many messages
 * are in progress, or memory is short. Public methods are thread-safe; all state is confined to the connection's
 * thread.
 */
public final class FramedConnection {

    private static final Logger log = LoggerFactory.getLogger(FramedConnection.class);

    private final Channel channel;
    private final Connection connection;
    private final Frames frames;
    private ByteBuf unread = Unpooled.EMPTY_BUFFER;
    private @Nullable Future<?> timeout;
    private int pending;
    private boolean closing;

    FramedConnection(Channel channel, Connection connection, Frames frames) {
        this.channel = channel;
        this.connection = connection;
        this.frames = frames;
    }

    void begin() {
        // Everything sent in one turn of the event loop leaves in one system call.
        channel.pipeline().addLast(new FlushConsolidationHandler(frames.window(), true),
                new Reader(frames.accept().apply(this)));
        restartTimeout();
    }

    /** Returns the client. */
    public Peer peer() {
        return connection;
    }

    /** Tells whether the client has read most of what was sent. */
    public boolean isWritable() {
        return channel.isWritable();
    }

    /** Sends a length-prefixed message. Its memory is counted until it is written. */
    public void send(byte[] message) {
        ByteBuf length = frames.lengthBytes() == Short.BYTES
                ? Unpooled.copyShort(message.length)
                : Unpooled.copyInt(message.length);
        connection.hold(message.length);
        channel.writeAndFlush(Unpooled.wrappedBuffer(length, Unpooled.wrappedBuffer(message)))
                .addListener(_ -> connection.release(message.length));
    }

    /** Accepts no more messages, and closes once those in progress have their responses. */
    public void close() {
        if (channel.eventLoop().inEventLoop()) {
            closing = true;
            closeIfAnswered();
        } else {
            channel.eventLoop().execute(this::close);
        }
    }

    /** Runs an action when it has closed, for whatever reason. */
    public void onClose(Runnable action) {
        channel.closeFuture().addListener(_ -> action.run());
    }

    private void closeIfAnswered() {
        if (pending == 0) {
            channel.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
        }
    }

    private void restartTimeout() {
        cancelTimeout();
        timeout = channel.eventLoop().schedule(connection::cut, frames.idle().toMillis(), TimeUnit.MILLISECONDS);
    }

    private void cancelTimeout() {
        if (timeout != null) {
            timeout.cancel(false);
        }
    }

    private final class Reader extends ChannelInboundHandlerAdapter {

        private final Frames.Handler handler;
        private boolean inputEnded;
        private boolean resuming;
        private boolean first = true;

        Reader(Frames.Handler handler) {
            this.handler = handler;
        }

        @Override
        public void channelRead(ChannelHandlerContext context, Object bytes) {
            int before = unread.capacity();
            unread = ByteToMessageDecoder.MERGE_CUMULATOR.cumulate(context.alloc(), unread.discardSomeReadBytes(),
                    (ByteBuf) bytes);
            connection.hold(unread.capacity() - before);
            proceed();
        }

        @Override
        public void channelWritabilityChanged(ChannelHandlerContext context) {
            // Deferred: this may be called from within the handler.
            later(this::proceed);
        }

        @Override
        public void userEventTriggered(ChannelHandlerContext context, Object event) {
            if (event instanceof ChannelInputShutdownEvent) {
                inputEnded = true;
                proceed();
            } else if (event instanceof SslHandshakeCompletionEvent handshake && handshake.isSuccess()) {
                connection.secured(context.pipeline().get(SslHandler.class).engine());
            }
        }

        @Override
        public void channelInactive(ChannelHandlerContext context) {
            cancelTimeout();
            dropUnread();
        }

        @Override
        public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
            log.debug("A connection from {} has failed", connection.address(), cause);
            connection.cut();
        }

        private void proceed() {
            boolean ready = isReady();
            while (ready && beginNext()) {
                ready = isReady();
            }
            if (!unread.isReadable()) {
                dropUnread();
            }
            channel.config().setAutoRead(ready);
            if (closing || (ready && inputEnded)) {
                closeIfAnswered();
            } else if (!ready && pending == 0 && !waitsForClient()) {
                awaitMemory();
            }
        }

        private boolean isReady() {
            return !closing && pending < frames.window() && !waitsForClient() && connection.hasRoom();
        }

        private boolean waitsForClient() {
            return !channel.isWritable() && !handler.pacesItsAnswers();
        }

        private void awaitMemory() {
            if (!resuming) {
                resuming = true;
                connection.pushLater(() -> {
                    resuming = false;
                    proceed();
                });
            }
        }

        /** Tells whether there was a whole message. */
        private boolean beginNext() {
            if (unread.readableBytes() < frames.lengthBytes()) {
                return false;
            }
            int at = unread.readerIndex();
            long length = frames.lengthBytes() == Short.BYTES ? unread.getUnsignedShort(at) : unread.getUnsignedInt(at);
            if (length > frames.maxBytes()) {
                closing = true;
                Optional.of(unread.toString(at, frames.lengthBytes(), StandardCharsets.US_ASCII)).filter(_ -> first)
                        .flatMap(handler::word)
                        .ifPresentOrElse(this::answerWord, () -> rejectMessage(length));
                return false;
            }
            if (unread.readableBytes() < frames.lengthBytes() + length) {
                return false;
            }
            byte[] message = new byte[(int) length];
            unread.skipBytes(frames.lengthBytes()).readBytes(message);
            workOn(message);
            return true;
        }

        private void rejectMessage(long length) {
            connection.noteRejection(Limit.REQUEST_SIZE,
                    "a message has " + length + " bytes, expected at most " + frames.maxBytes());
            connection.cut();
        }

        private void answerWord(CompletableFuture<String> answer) {
            pending++;
            var _ = answer
                    .thenAcceptAsync(text -> {
                        var _ = channel.write(Unpooled.copiedBuffer(text, StandardCharsets.UTF_8));
                    },
                            channel.eventLoop())
                    .whenComplete((_, failure) -> later(() -> finish(0, failure)));
        }

        private void workOn(byte[] message) {
            first = false;
            pending++;
            restartTimeout();
            connection.hold(message.length);
            connection.delivers(message.length);
            var _ = CompletableFuture.completedFuture(message).thenCompose(handler::handle)
                    .whenComplete((_, failure) -> later(() -> finish(message.length, failure)));
        }

        private void finish(int bytes, @Nullable Throwable failure) {
            pending--;
            connection.release(bytes);
            if (failure != null) {
                log.error("The work on a message from {} has failed", connection.address(), failure);
                connection.cut();
            }
            proceed();
        }

        /** Unlike a plain task, a scheduled one lets the thread serve its other connections first. */
        private void later(Runnable task) {
            var _ = channel.eventLoop().schedule(task, 0, TimeUnit.MILLISECONDS);
        }

        private void dropUnread() {
            connection.release(unread.capacity());
            unread.release();
            unread = Unpooled.EMPTY_BUFFER;
        }
    }
}
