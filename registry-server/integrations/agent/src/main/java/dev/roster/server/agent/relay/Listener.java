package dev.roster.server.agent.relay;

import dev.roster.server.agent.FailureSource;
import dev.roster.server.agent.Wire;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.Supplier;
import org.eclipse.jetty.http.UriCompliance;
import org.eclipse.jetty.server.Handler;
import org.eclipse.jetty.server.HttpConfiguration;
import org.eclipse.jetty.server.HttpConnectionFactory;
import org.eclipse.jetty.server.NetworkConnectionLimit;
import org.eclipse.jetty.server.Request;
import org.eclipse.jetty.server.Response;
import org.eclipse.jetty.server.Server;
import org.eclipse.jetty.server.ServerConnector;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.util.thread.QueuedThreadPool;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A port of the agent: for the API with the agent's own health and metrics, or for another protocol. */
public final class Listener implements AutoCloseable {
    /**
     * Limit (Agent): Connections of each port; further ones wait.
     *
     * <p>Each connection of HTTP/1.1 has one request at a time, so this also bounds requests and streams.
     */
    private static final int MAX_CONNECTIONS = 4096;

    // The same as on the servers.
    private static final int MAX_HEADER_BYTES = 16 * 1024;
    private static final Duration IDLE = Duration.ofSeconds(60);

    private static final Logger log = LoggerFactory.getLogger(Listener.class);

    private final Server server;
    private final ServerConnector connector;

    /** The health response; {@code troubles} is null for callers that may not see them. */
    private record Health(String status, @Nullable List<String> troubles) {}

    private interface Service {
        void serve(Exchange exchange) throws IOException, InterruptedException;
    }

    /**
     * Starts listening for the API.
     *
     * @param metrics supplies the metrics in Prometheus text format
     * @param executor runs each request, which may block for long
     * @throws IOException if the port is taken, or not allowed
     */
    public Listener(InetSocketAddress address, Relay relay, FailureSource parts, Supplier<String> metrics,
            Executor executor)
            throws IOException {
        this(address, exchange -> serve(exchange, relay, parts, metrics), null, executor);
    }

    /** Starts listening for another protocol; {@code api} counts its requests. */
    public Listener(InetSocketAddress address, Relay api, ProtocolRelay relay, Executor executor) throws IOException {
        this(address, exchange -> serve(exchange, api, relay), relay, executor);
    }

    private Listener(InetSocketAddress address, Service service, @Nullable ProtocolRelay protocol, Executor executor)
            throws IOException {
        QueuedThreadPool pool = new QueuedThreadPool(16, 2);
        pool.setName("agent");
        pool.setVirtualThreadsExecutor(executor);
        server = new Server(pool);
        HttpConfiguration http = new HttpConfiguration();
        http.setSendServerVersion(false);
        http.setRequestHeaderSize(MAX_HEADER_BYTES);
        // Otherwise Jetty would reuse an earlier token on the connection that differs only in case.
        http.setHeaderCacheCaseSensitive(true);
        connector = new ServerConnector(server, 0, 1, new HttpConnectionFactory(http));
        if (protocol != null) {
            // Keys may contain anything, and paths are forwarded as they were sent.
            http.setUriCompliance(UriCompliance.UNSAFE);
            protocol.upgrades(http).forEach(connector::addConnectionFactory);
        }
        connector.setHost(address.getAddress().getHostAddress());
        connector.setPort(address.getPort());
        connector.setIdleTimeout(IDLE.toMillis());
        server.addConnector(connector);
        server.addBean(new NetworkConnectionLimit(MAX_CONNECTIONS, server));
        server.setHandler(new Requests(service));
        connector.open();
        try {
            server.start();
        } catch (Exception e) {
            // Jetty declares no narrower type.
            throw new IOException(e);
        }
    }

    /** Returns the port on which it listens. */
    public int port() {
        return connector.getLocalPort();
    }

    private static void serve(Exchange exchange, Relay api, ProtocolRelay relay)
            throws IOException, InterruptedException {
        try {
            if (exchange.header("Via").contains(UpstreamRequest.VIA)) {
                throw new RelayError(RelayError.Kind.NO_SERVER,
                        "The agent's servers for this protocol include an agent: name the servers themselves");
            }
            if (!exchange.path().startsWith("/")) {
                throw new RelayError(RelayError.Kind.MALFORMED, "The path must begin with a slash");
            }
            relay.serve(exchange);
        } catch (RelayError refusal) {
            api.count(Outcome.REFUSED);
            relay.refuse(exchange, refusal);
        }
    }

    private static void serve(Exchange exchange, Relay relay, FailureSource parts, Supplier<String> metrics)
            throws IOException, InterruptedException {
        if (exchange.header("Via").contains(UpstreamRequest.VIA)) {
            exchange.refuse(new RelayError(RelayError.Kind.NO_SERVER,
                    "roster.agent.servers names an agent: name the servers themselves"));
        } else if (exchange.path().equals("/actuator/health")) {
            List<String> troubles = parts.troubles();
            Health health = new Health(troubles.isEmpty() ? "UP" : "DEGRADED",
                    exchange.isFromThisHost() && !exchange.mayBeFromWebPage() ? troubles : null);
            exchange.respond(200, "application/json", ByteBuffer.wrap(Wire.JSON.writeValueAsBytes(health)));
        } else if (exchange.path().equals("/actuator/prometheus")) {
            exchange.respond(200, "text/plain;version=0.0.4;charset=utf-8",
                    StandardCharsets.UTF_8.encode(metrics.get()));
        } else {
            relay.serve(exchange);
        }
    }

    @Override
    public void close() {
        try {
            server.stop();
        } catch (Exception e) {
            // Jetty declares no narrower type.
            log.warn("The agent's port did not close cleanly", e);
        }
    }

    private static final class Requests extends Handler.Abstract {
        private final Service service;

        Requests(Service service) {
            this.service = service;
        }

        @Override
        public boolean handle(Request request, Response response, Callback callback) {
            Exchange exchange = new Exchange(request, response);
            // A request may wait for a server for longer. Reads and writes still time out.
            request.addIdleTimeoutListener(_ -> {
                exchange.checkClient();
                return false;
            });
            try {
                serve(exchange);
                callback.succeeded();
            } catch (IOException e) {
                log.debug("A request was aborted", e);
                callback.failed(new Request.Handler.AbortException(e));
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                callback.failed(new Request.Handler.AbortException(e));
            }
            return true;
        }

        private void serve(Exchange exchange) throws IOException, InterruptedException {
            try {
                service.serve(exchange);
            } finally {
                exchange.finish();
            }
        }
    }
}
