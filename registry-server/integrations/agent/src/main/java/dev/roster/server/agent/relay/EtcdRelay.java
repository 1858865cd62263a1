package dev.roster.server.agent.relay;

import dev.roster.server.agent.Wire;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Executor;
import java.util.regex.Pattern;
import javax.net.ssl.SSLContext;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;

/** Stands in for an etcd proxy: forwards v2, the JSON gateway and gRPC. It caches nothing. Thread-safe. */
public final class EtcdRelay extends ProtocolRelay implements AutoCloseable {

    /** These calls have the credentials in their body, and ignore any others. */
    private static final Pattern SIGN_IN = Pattern
            .compile("/etcdserverpb\\.Auth/Authenticate|/v3(beta)?/auth/authenticate");

    private final Relay relay;
    private final Servers servers;
    private final GrpcRelay grpc;

    /**
     * Creates the relay.
     *
     * @param relay of the API, whose guards and memory it shares
     * @param servers their etcd ports
     * @param tls trusts the servers
     */
    public EtcdRelay(Relay relay, Servers servers, SSLContext tls, Executor executor) throws IOException {
        this.relay = relay;
        this.servers = servers;
        this.grpc = new GrpcRelay(servers, tls, executor);
    }

    @Override
    List<ConnectionFactory> upgrades(HttpConfiguration http) {
        return List.of(new GrpcConnections(http));
    }

    @Override
    void serve(Exchange exchange) throws IOException, RelayError, InterruptedException {
        boolean signsIn = SIGN_IN.matcher(exchange.path()).matches();
        if (exchange.isHttp2()) {
            String token = exchange.header("token").isEmpty()
                    ? exchange.header("Authorization")
                    : exchange.header("token");
            grpc.forward(exchange, signsIn && !exchange.mayBeFromWebPage() ? "" : relay.authorization(exchange, token));
            relay.count(Outcome.PASSED);
        } else if (signsIn && !exchange.mayBeFromWebPage()) {
            relay.forwardAs(exchange, "", (request, _) -> pass(exchange, request));
        } else {
            relay.forward(exchange, exchange.header("Authorization"), (request, _) -> pass(exchange, request));
        }
    }

    private Outcome pass(Exchange exchange, UpstreamRequest request) throws IOException, RelayError {
        try (UpstreamResponse reply = servers.send(request)) {
            if (reply.status() == 200 && EtcdMemberLists.isOne(exchange)) {
                byte[] list = EtcdMemberLists.rewrite(exchange, reply.body());
                exchange.begin(reply);
                exchange.end(ByteBuffer.wrap(list));
            } else {
                exchange.begin(reply);
                // A client knows from the headers that its watch is established.
                exchange.write(ByteBuffer.allocate(0));
                exchange.copy(reply.body());
            }
            return Outcome.PASSED;
        }
    }

    @Override
    void refuse(Exchange exchange, RelayError error) throws IOException {
        String message = String.valueOf(error.getMessage());
        if (exchange.isHttp2()) {
            GrpcRelay.refuse(exchange, error);
        } else {
            // etcd's v2 client reads the message, and clients of the gateway read the error.
            exchange.respond(error.status(), "application/json",
                    ByteBuffer.wrap(Wire.JSON.writeValueAsBytes(Map.of("message", message, "error", message))));
        }
    }

    @Override
    public void close() {
        grpc.close();
    }
}
