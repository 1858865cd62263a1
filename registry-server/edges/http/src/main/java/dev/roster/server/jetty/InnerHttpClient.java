package dev.roster.server.jetty;

import java.io.IOException;
import java.io.InputStream;
import java.net.Authenticator;
import java.net.ConnectException;
import java.net.CookieHandler;
import java.net.ProxySelector;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpHeaders;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodySubscriber;
import java.net.http.HttpResponse.BodySubscribers;
import java.net.http.HttpTimeoutException;
import java.nio.ByteBuffer;
import java.security.NoSuchAlgorithmException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.Flow;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSession;
import org.eclipse.jetty.client.BytesRequestContent;
import org.eclipse.jetty.client.InputStreamRequestContent;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.io.ByteBufferPool;
import org.eclipse.jetty.server.ForwardedRequestCustomizer;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.MemoryConnector;
import org.eclipse.jetty.server.MemoryTransport;
import org.eclipse.jetty.server.Server;
import org.jspecify.annotations.Nullable;

/**
 * Sends the requests of the embedded console to this process's web server through memory, independent of its address
 * and TLS settings. No other client can use this connector, so {@code X-Forwarded-For} is trusted.
 *
 * <p>Large bodies, such as backups, are streamed both ways. It follows no redirects and keeps no cookies.
 */
public final class InnerHttpClient extends HttpClient {

    private static final int PIECE_BYTES = 16 * 1024;

    /** Idle timeout of a body, unless its request has a longer timeout. */
    private static final Duration IDLE = Duration.ofSeconds(30);

    /** Further requests wait for a free connection. */
    private static final int MAX_CONNECTIONS = 1024;

    private static final String FORWARDED_FOR = "X-Forwarded-For";

    private final Executor executor = Executors.newVirtualThreadPerTaskExecutor();
    private @Nullable Server owner;
    private org.eclipse.jetty.client.@Nullable HttpClient started;
    private volatile @Nullable MemoryTransport transport;

    /** Starts Jetty's client on first use: that is slow, and most members never serve a page. */
    private synchronized org.eclipse.jetty.client.HttpClient client() throws ConnectException {
        if (started == null && owner != null && owner.isRunning()) {
            var client = newClient();
            owner.addManaged(client);
            started = client;
        }
        if (started == null || !started.isRunning()) {
            throw new ConnectException("the server of this process does not run");
        }
        return started;
    }

    private org.eclipse.jetty.client.HttpClient newClient() {
        var client = new org.eclipse.jetty.client.HttpClient();
        client.setExecutor(executor);
        client.setFollowRedirects(false);
        // The server rejects a long URI as bad input. A failure here would look like an outage.
        client.setMaxRequestHeadersSize(InnerConnector.MAX_PENDING_BYTES / 16);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.setMaxConnectionsPerDestination(MAX_CONNECTIONS);
        return client;
    }

    /** Adds the connector to a server that has not started yet, with the header limits of its other connector. */
    public synchronized void enter(Server server) {
        HttpConfiguration configuration = new HttpConfiguration();
        Stream.of(server.getConnectors())
                .flatMap(outer -> Stream.ofNullable(outer.getConnectionFactory(HttpConnectionFactory.class)))
                .map(HttpConnectionFactory::getHttpConfiguration).findFirst().ifPresent(outer -> {
                    configuration.setRequestHeaderSize(outer.getRequestHeaderSize());
                    configuration.setResponseHeaderSize(outer.getResponseHeaderSize());
                });
        configuration.setSendServerVersion(false);
        configuration.addCustomizer(new ForwardedRequestCustomizer());
        MemoryConnector connector = new InnerConnector(server, configuration);
        // The name is a tag of the connector's metrics.
        connector.setName("console");
        server.addConnector(connector);
        owner = server;
        transport = new MemoryTransport(connector);
    }

    private record Answer<T>(HttpRequest request, int statusCode, HttpHeaders headers, T body)
            implements
                HttpResponse<T> {

        @Override
        public Optional<HttpResponse<T>> previousResponse() {
            return Optional.empty();
        }

        @Override
        public Optional<SSLSession> sslSession() {
            return Optional.empty();
        }

        @Override
        public URI uri() {
            return request.uri();
        }

        @Override
        public Version version() {
            return Version.HTTP_1_1;
        }
    }

    private record Head(int statusCode, HttpHeaders headers) implements HttpResponse.ResponseInfo {

        @Override
        public Version version() {
            return Version.HTTP_1_1;
        }
    }

    @Override
    public <T> HttpResponse<T> send(HttpRequest request, HttpResponse.BodyHandler<T> handler)
            throws IOException, InterruptedException {
        long patienceMillis = request.timeout().orElse(IDLE).toMillis();
        Request translated = translate(request).idleTimeout(Math.max(patienceMillis, IDLE.toMillis()),
                TimeUnit.MILLISECONDS);
        InputStreamResponseListener listener = new InputStreamResponseListener();
        // Sending may block on a file, and the caller's timeout must still hold.
        executor.execute(() -> translated.send(listener));
        try {
            Response response = listener.get(patienceMillis, TimeUnit.MILLISECONDS);
            Head head = new Head(response.getStatus(), headers(response.getHeaders()));
            BodySubscriber<T> body = handler.apply(head);
            executor.execute(() -> new Delivery().run(listener.getInputStream(), body));
            return new Answer<>(request, head.statusCode(), head.headers(), body.getBody().toCompletableFuture().get());
        } catch (TimeoutException e) {
            var _ = translated.abort(e);
            throw new HttpTimeoutException("no response within " + patienceMillis + " ms");
        } catch (InterruptedException e) {
            var _ = translated.abort(e);
            throw e;
        } catch (ExecutionException e) {
            throw new IOException("the server of this process broke off: " + e.getCause(), e.getCause());
        }
    }

    private Request translate(HttpRequest request) throws IOException {
        Request translated = client().newRequest(request.uri()).method(request.method()).transport(transport)
                .headers(headers -> {
                    headers.clear();
                    request.headers().map().forEach(headers::put);
                    if (!headers.contains(FORWARDED_FOR)) {
                        headers.put(FORWARDED_FOR, "127.0.0.1");
                    }
                });
        request.bodyPublisher().filter(body -> body.contentLength() != 0)
                .ifPresent(body -> translated.body(content(body)));
        return translated;
    }

    private static Request.Content content(HttpRequest.BodyPublisher body) {
        if (body.contentLength() > 0 && body.contentLength() <= InnerConnector.MAX_PENDING_BYTES) {
            return new BytesRequestContent(read(body, BodySubscribers.ofByteArray()));
        }
        return new InputStreamRequestContent("application/octet-stream", read(body, BodySubscribers.ofInputStream()),
                new ByteBufferPool.Sized(ByteBufferPool.NON_POOLING, false, PIECE_BYTES));
    }

    private static <T> T read(HttpRequest.BodyPublisher body, BodySubscriber<T> whole) {
        body.subscribe(new Flow.Subscriber<>() {
            @Override
            public void onSubscribe(Flow.Subscription subscription) {
                whole.onSubscribe(subscription);
            }

            @Override
            public void onNext(ByteBuffer part) {
                whole.onNext(List.of(part));
            }

            @Override
            public void onError(Throwable error) {
                whole.onError(error);
            }

            @Override
            public void onComplete() {
                whole.onComplete();
            }
        });
        return whole.getBody().toCompletableFuture().join();
    }

    private static HttpHeaders headers(HttpFields fields) {
        Map<String, List<String>> headers = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
        fields.getFieldNamesCollection().forEach(name -> headers.put(name, fields.getValuesList(name)));
        return HttpHeaders.of(headers, (name, value) -> true);
    }

    /** Passes on a response body at the pace of its subscriber. */
    private static final class Delivery implements Flow.Subscription {

        /** Stands for unbounded demand. */
        private static final int ALL = 1 << 28;

        private final Semaphore demand = new Semaphore(0);
        private volatile boolean cancelled;

        void run(InputStream answer, BodySubscriber<?> reader) {
            reader.onSubscribe(this);
            try (answer) {
                for (byte[] piece = answer.readNBytes(PIECE_BYTES); piece.length > 0; piece = answer
                        .readNBytes(PIECE_BYTES)) {
                    demand.acquireUninterruptibly();
                    if (cancelled) {
                        return;
                    }
                    reader.onNext(List.of(ByteBuffer.wrap(piece)));
                }
            } catch (IOException e) {
                reader.onError(e);
                return;
            }
            reader.onComplete();
        }

        @Override
        public void request(long pieces) {
            if (demand.availablePermits() < ALL) {
                demand.release((int) Math.min(pieces, ALL));
            }
        }

        @Override
        public void cancel() {
            cancelled = true;
            demand.release();
        }
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> handler) {
        return CompletableFuture.supplyAsync(() -> {
            try {
                return send(request, handler);
            } catch (IOException e) {
                throw new CompletionException(e);
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new CompletionException(e);
            }
        }, executor);
    }

    @Override
    public <T> CompletableFuture<HttpResponse<T>> sendAsync(HttpRequest request, HttpResponse.BodyHandler<T> handler,
            HttpResponse.@Nullable PushPromiseHandler<T> pushes) {
        return sendAsync(request, handler);
    }

    @Override
    public Optional<CookieHandler> cookieHandler() {
        return Optional.empty();
    }

    @Override
    public Optional<Duration> connectTimeout() {
        return Optional.empty();
    }

    @Override
    public Redirect followRedirects() {
        return Redirect.NEVER;
    }

    @Override
    public Optional<ProxySelector> proxy() {
        return Optional.empty();
    }

    @Override
    public SSLContext sslContext() {
        try {
            return SSLContext.getDefault();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(e);
        }
    }

    @Override
    public SSLParameters sslParameters() {
        return new SSLParameters();
    }

    @Override
    public Optional<Authenticator> authenticator() {
        return Optional.empty();
    }

    @Override
    public Version version() {
        return Version.HTTP_1_1;
    }

    @Override
    public Optional<Executor> executor() {
        return Optional.of(executor);
    }
}
