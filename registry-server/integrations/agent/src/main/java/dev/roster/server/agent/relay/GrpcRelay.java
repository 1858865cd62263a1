package dev.roster.server.agent.relay;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.client.HttpClient;
import org.eclipse.jetty.client.InputStreamResponseListener;
import org.eclipse.jetty.client.Request;
import org.eclipse.jetty.client.Response;
import org.eclipse.jetty.http.HttpCookieStore;
import org.eclipse.jetty.http.HttpFields;
import org.eclipse.jetty.http2.client.HTTP2Client;
import org.eclipse.jetty.http2.client.transport.HttpClientTransportOverHTTP2;
import org.eclipse.jetty.io.ClientConnector;
import org.eclipse.jetty.io.Content;
import org.eclipse.jetty.util.component.LifeCycle;
import org.eclipse.jetty.util.ssl.SslContextFactory;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;

/**
 * Forwards gRPC calls as HTTP/2 streams, without decoding their messages. A call goes to the next server only if it was
 * not sent. One that breaks later ends with {@code UNAVAILABLE}, upon which etcd's clients resume watches and leases, and
 * repeat what is safe to repeat. Thread-safe.
 */
final class GrpcRelay implements AutoCloseable {

    /** Limit (Agent): gRPC calls in flight; further ones get {@code UNAVAILABLE}. */
    static final int MAX_CALLS = 2048;

    /** What is buffered for a call in each direction. */
    static final int WINDOW_BYTES = 64 * 1024;

    private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(2);
    private static final String STATUS = "grpc-status";
    private static final String MESSAGE = "grpc-message";
    private static final String UNAVAILABLE = "14";

    /** The calls of a watch or a lease. Go's client repeats them without a pause, unless the error is "no leader". */
    private static final Pattern RESUMED = Pattern
            .compile("/etcdserverpb\\.(Watch/Watch|Lease/LeaseKeepAlive|Auth/Authenticate)");
    private static final Duration RESUME_PAUSE = Duration.ofMillis(250);

    /** How long the other members may take to elect a leader, until the agent's probes have seen it. */
    private static final Duration ELECTION = Duration.ofSeconds(15);

    private final Servers servers;
    private final HttpClient client;
    private final Semaphore calls = new Semaphore(MAX_CALLS);

    GrpcRelay(Servers servers, SSLContext tls, Executor executor) throws IOException {
        this.servers = servers;
        QueuedThreadPool pool = new QueuedThreadPool(8, 2);
        pool.setName("agent-grpc");
        pool.setVirtualThreadsExecutor(executor);
        SslContextFactory.Client trust = new SslContextFactory.Client();
        trust.setSslContext(tls);
        ClientConnector connector = new ClientConnector();
        connector.setSelectors(1);
        connector.setExecutor(pool);
        connector.setSslContextFactory(trust);
        HTTP2Client http2 = new HTTP2Client(connector);
        http2.setInitialStreamRecvWindow(WINDOW_BYTES);
        // Callers share a connection, so those that do not read must not use up its window.
        http2.setInitialSessionRecvWindow(2 * MAX_CALLS * WINDOW_BYTES);
        client = new HttpClient(new HttpClientTransportOverHTTP2(http2));
        client.setExecutor(pool);
        client.setConnectTimeout(CONNECT_TIMEOUT.toMillis());
        client.setIdleTimeout(0);
        client.setMaxRequestsQueuedPerDestination(MAX_CALLS);
        client.setHttpCookieStore(new HttpCookieStore.Empty());
        client.setUserAgentField(null);
        client.setFollowRedirects(false);
        try {
            client.start();
        } catch (Exception e) {
            // Jetty declares no narrower type.
            throw new IOException(e);
        }
        client.getContentDecoderFactories().clear();
        client.getProtocolHandlers().clear();
    }

    /** Forwards a call with a token, which may be empty. */
    void forward(Exchange exchange, String token) throws IOException, RelayError, InterruptedException {
        if (!exchange.header("Content-Type").startsWith("application/grpc")) {
            throw new RelayError(RelayError.Kind.MALFORMED, "HTTP/2 serves only gRPC here: use HTTP/1.1");
        }
        if (!calls.tryAcquire()) {
            throw new RelayError(RelayError.Kind.OVERLOADED, "The agent has " + MAX_CALLS + " gRPC calls in flight");
        }
        try {
            String failure = "";
            for (Upstream server : servers.reachable()) {
                failure = forward(exchange, token, server);
                if (failure == null) {
                    return;
                }
            }
            pauseIfResumed(exchange);
            throw servers.noServer(failure);
        } finally {
            calls.release();
        }
    }

    /** Returns why the server was not reached, null if the call is over. */
    private @Nullable String forward(Exchange exchange, String token, Upstream server)
            throws IOException, RelayError, InterruptedException {
        AtomicBoolean sent = new AtomicBoolean();
        Request call = request(exchange, token, server.address()).onRequestBegin(_ -> sent.set(true));
        exchange.onFailure(failure -> {
            var _ = call.abort(failure);
        });
        Closeable cut = () -> {
            var _ = call.abort(new IOException("the agent has given up on the server"));
            Upstream.closeQuietly(call.getConnection());
        };
        server.track(cut);
        InputStreamResponseListener listener = new InputStreamResponseListener();
        try (InputStream body = listener.getInputStream()) {
            call.send(listener);
            Response response = listener.get(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
            if (response.getStatus() != 200 || UNAVAILABLE.equals(response.getHeaders().get(STATUS))) {
                servers.askLast(server);
            }
            pass(exchange, server, response, body);
            return null;
        } catch (ExecutionException | TimeoutException e) {
            String failure = server + ": " + Objects.requireNonNullElse(e.getCause(), e);
            if (exchange.hasFailed()) {
                throw new IOException("the caller has cancelled", e);
            }
            servers.askLast(server);
            if (sent.get()) {
                throw new RelayError(RelayError.Kind.OUTCOME_UNKNOWN, "The agent got no response from " + failure);
            }
            return failure;
        } finally {
            server.untrack(cut);
            // Ends the request of a stream that the server has ended first.
            var _ = call.abort(new CancellationException());
        }
    }

    private Request request(Exchange exchange, String token, URI server) {
        return client.newRequest(server + exchange.target()).method(exchange.method()).headers(headers -> {
            exchange.headersToPassOn().forEach(header -> headers.add(header.getKey(), header.getValue()));
            // The server must see exactly the token that has passed the guards.
            headers.remove("token");
            if (!token.isEmpty()) {
                headers.put("token", token);
            }
            if (EtcdMemberLists.isOne(exchange)) {
                headers.remove("grpc-accept-encoding");
            }
            headers.put("te", "trailers").put("via", UpstreamRequest.VIA);
        }).body(new Body(exchange.source(), exchange.header("Content-Type")));
    }

    private void pass(Exchange exchange, Upstream server, Response response, InputStream body)
            throws IOException, InterruptedException {
        exchange.begin(response.getStatus(), forClient(exchange, server, response.getHeaders()));
        if (response.getStatus() != 200 || response.getHeaders().contains(STATUS)) {
            exchange.end(ByteBuffer.allocate(0));
            return;
        }
        HttpFields.Mutable trailers = exchange.trailers();
        try {
            if (EtcdMemberLists.isOne(exchange)) {
                exchange.write(EtcdMemberLists.rewrite(exchange, body));
            } else {
                exchange.copy(body);
            }
            trailers.add(
                    forClient(exchange, server, Objects.requireNonNullElse(response.getTrailers(), HttpFields.EMPTY)));
        } catch (IOException e) {
            if (exchange.hasFailed()) {
                throw e;
            }
        }
        if (!trailers.contains(STATUS)) {
            trailers.put(STATUS, UNAVAILABLE).put(MESSAGE, "The agent has lost its connection to the server");
        }
        exchange.end(ByteBuffer.allocate(0));
    }

    /** Lets a client resume at another server, unless none has had a leader for a while. */
    private HttpFields forClient(Exchange exchange, Upstream server, HttpFields fields) throws InterruptedException {
        if (!"etcdserver: no leader".equals(fields.get(MESSAGE)) || !RESUMED.matcher(exchange.path()).matches()
                || !servers.hadLeaderWithin(ELECTION)) {
            return fields;
        }
        servers.askLast(server);
        Thread.sleep(RESUME_PAUSE);
        return HttpFields.build(fields).put(MESSAGE, "The agent's server has lost its leader");
    }

    private static void pauseIfResumed(Exchange exchange) throws InterruptedException {
        if (RESUMED.matcher(exchange.path()).matches()) {
            Thread.sleep(RESUME_PAUSE);
        }
    }

    /** Responds with a status and no message. */
    static void refuse(Exchange exchange, RelayError error) throws IOException {
        exchange.setHeader(STATUS, switch (error.kind()) {
            case MALFORMED, TOO_LARGE, NOT_FOUND -> "3";
            case UNAUTHENTICATED, CROSS_SITE -> "7";
            case OVERLOADED, NO_SERVER, OUTCOME_UNKNOWN -> UNAVAILABLE;
        });
        exchange.setHeader(MESSAGE, String.valueOf(error.getMessage()).replaceAll("[^ -~]|%", "?"));
        exchange.respond(200, "application/grpc", ByteBuffer.allocate(0));
    }

    @Override
    public void close() {
        LifeCycle.stop(client);
    }

    /** The caller's messages. A failed attempt leaves them for the next server. */
    private record Body(Content.Source source, String type) implements Request.Content {

        @Override
        public String getContentType() {
            return type;
        }

        @Override
        public Content.@Nullable Chunk read() {
            return source.read();
        }

        @Override
        public void demand(Runnable callback) {
            source.demand(callback);
        }

        @Override
        public void fail(Throwable failure) {
            // The relay ends the caller's stream itself.
        }
    }
}
