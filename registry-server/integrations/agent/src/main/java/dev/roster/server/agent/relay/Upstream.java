package dev.roster.server.agent.relay;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpResponse.BodyHandlers;
import java.net.http.HttpResponse;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import javax.net.ssl.SSLHandshakeException;
import org.jspecify.annotations.Nullable;

/** One server and its calls in flight. Thread-safe. */
final class Upstream {
    private final URI address;
    private final HttpClient http;
    private final Set<Closeable> calls = ConcurrentHashMap.newKeySet();

    Upstream(URI address, HttpClient http) {
        this.address = address;
        this.http = http;
    }

    /** Returns whether a failure proves that the request never reached the server. */
    static boolean wasNotReached(IOException failure) {
        return failure instanceof ConnectException || failure instanceof HttpConnectTimeoutException
                || failure instanceof SSLHandshakeException;
    }

    /** Describes a failure; the JDK gives a refused connection no message. */
    static String reason(IOException failure) {
        if (failure instanceof SSLHandshakeException) {
            return failure.getMessage() + " (roster.agent.ca-file names the authorities to trust)";
        }
        String message = failure.getMessage();
        return message == null ? "no connection" : message;
    }

    /** Sends a request and waits for the response headers. */
    UpstreamResponse send(UpstreamRequest request) throws IOException {
        Call call = new Call(http.sendAsync(request.to(address), BodyHandlers.ofInputStream()));
        calls.add(call);
        try {
            HttpResponse<InputStream> response = call.await();
            return UpstreamResponse.of(response.statusCode(), response.headers(), call);
        } catch (IOException e) {
            boolean wasCut = call.closed;
            call.close();
            throw wasCut ? new CutException(e) : e;
        }
    }

    URI address() {
        return address;
    }

    /** Adds a call that is made in another way to those that {@link #cutCalls} aborts. */
    void track(Closeable call) {
        calls.add(call);
    }

    void untrack(Closeable call) {
        calls.remove(call);
    }

    boolean hasCalls() {
        return !calls.isEmpty();
    }

    /** Aborts all calls, which an unresponsive server would hold until TCP times out. */
    void cutCalls() {
        calls.forEach(Upstream::closeQuietly);
    }

    @Override
    public String toString() {
        return address.toString();
    }

    /** A call was aborted by {@link #cutCalls} while it waited for its response. */
    static final class CutException extends IOException {
        private static final long serialVersionUID = 1L;

        CutException(IOException cause) {
            super("the call was cancelled", cause);
        }
    }

    /** A call and its response body. Another thread may close it, which fails its reader. */
    private final class Call extends InputStream {
        private final CompletableFuture<HttpResponse<InputStream>> response;
        private volatile @Nullable InputStream body;
        private volatile boolean closed;

        Call(CompletableFuture<HttpResponse<InputStream>> response) {
            this.response = response;
        }

        HttpResponse<InputStream> await() throws IOException {
            try {
                HttpResponse<InputStream> head = response.get();
                body = head.body();
                requireOpen();
                return head;
            } catch (ExecutionException e) {
                throw e.getCause() instanceof IOException cause ? cause : new IOException("the call was cancelled", e);
            } catch (CancellationException e) {
                throw new IOException("the call was cancelled", e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new InterruptedIOException("the agent stops");
            }
        }

        @Override
        public int read() throws IOException {
            byte[] one = new byte[1];
            return read(one, 0, 1) < 0 ? -1 : Byte.toUnsignedInt(one[0]);
        }

        @Override
        public int read(byte[] into, int offset, int length) throws IOException {
            InputStream source = body;
            int count = source == null ? -1 : source.read(into, offset, length);
            requireOpen();
            return count;
        }

        private void requireOpen() throws IOException {
            if (closed) {
                throw new IOException("the call was cancelled");
            }
        }

        @Override
        public void close() {
            closed = true;
            calls.remove(this);
            response.cancel(true);
            closeQuietly(body);
        }
    }

    static void closeQuietly(@Nullable Closeable open) {
        try {
            if (open != null) {
                open.close();
            }
        } catch (IOException e) {
            // Its connection is of no further use either way.
        }
    }
}
