package dev.roster.server.jetty;

import dev.roster.server.web.ResponseStream;
import java.nio.ByteBuffer;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http.HttpHeader;
import org.eclipse.jetty.http.HttpHeaderValue;
import org.eclipse.jetty.http.HttpMethod;
import org.eclipse.jetty.http.HttpStatus;
import org.eclipse.jetty.http.HttpVersion;
import org.eclipse.jetty.http.MetaData;
import org.eclipse.jetty.io.EndPoint;
import org.eclipse.jetty.server.ConnectionMetaData;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpStream;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.util.BufferUtil;
import org.eclipse.jetty.util.Callback;
import org.jspecify.annotations.Nullable;

/**
 * Hands the connection of a {@link ResponseStream} to a {@link StreamConnection}, by the mechanism that Jetty has for
 * WebSocket. An asynchronous servlet would keep its request, parser and buffers, about 50 KB. For HTTP/1 only.
 */
public final class StreamHandover extends Handler.Wrapper {
    public StreamHandover(Handler rest) {
        super(rest);
    }

    @Override
    public boolean handle(Request request, Response response, Callback callback) throws Exception {
        if (HttpMethod.POST.is(request.getMethod())) {
            ResponseStream.Opener opener = listener -> request
                    .addHttpStreamWrapper(stream -> new HeadersOnly(stream, request, listener));
            request.setAttribute(ResponseStream.Opener.ATTRIBUTE, opener);
        }
        return super.handle(request, response, callback);
    }

    /** Sends the headers of a successful response, and leaves its body open. */
    private static final class HeadersOnly extends HttpStream.Wrapper {
        private final Request request;
        private final ResponseStream.Listener listener;
        private volatile boolean streaming;

        HeadersOnly(HttpStream stream, Request request, ResponseStream.Listener listener) {
            super(stream);
            this.request = request;
            this.listener = listener;
        }

        @Override
        public void send(MetaData.Request asked, MetaData.@Nullable Response head, boolean last,
                @Nullable ByteBuffer content, Callback callback) {
            if (streaming) {
                callback.succeeded();
            } else if (head == null || head.getStatus() != HttpStatus.OK_200) {
                super.send(asked, head, last, content, callback);
            } else {
                streaming = true;
                // nginx speaks HTTP/1.0 by default, where closing the connection ends the body.
                boolean chunked = asked.getHttpVersion() == HttpVersion.HTTP_1_1;
                request.setAttribute(UPGRADE_CONNECTION_ATTRIBUTE, successor(chunked));
                super.send(asked, openEnded(head, chunked), false, BufferUtil.EMPTY_BUFFER, callback);
            }
        }

        private StreamConnection successor(boolean chunked) {
            ConnectionMetaData old = request.getConnectionMetaData();
            StreamConnection next = new StreamConnection(old.getConnection().getEndPoint(),
                    old.getConnector().getExecutor(), chunked, listener);
            old.getConnector().getEventListeners().forEach(next::addEventListener);
            return next;
        }

        private static MetaData.Response openEnded(MetaData.Response head, boolean chunked) {
            HttpFields.Mutable fields = HttpFields.build(head.getHttpFields()).remove(HttpHeader.CONTENT_LENGTH)
                    .remove(HttpHeader.CONTENT_ENCODING).put(HttpHeader.CONNECTION, HttpHeaderValue.CLOSE);
            if (chunked) {
                fields.put(HttpHeader.TRANSFER_ENCODING, HttpHeaderValue.CHUNKED);
            }
            return new MetaData.Response(head.getStatus(), null, head.getHttpVersion(), fields, -1);
        }

        @Override
        public void succeeded() {
            EndPoint end = request.getConnectionMetaData().getConnection().getEndPoint();
            super.succeeded();
            if (!(end.getConnection() instanceof StreamConnection) || !streaming) {
                listener.onClosed();
            }
        }

        @Override
        public void failed(Throwable failure) {
            listener.onClosed();
            super.failed(failure);
        }
    }
}
