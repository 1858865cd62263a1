package dev.roster.server.agent.relay;

import dev.roster.server.agent.Wire;
import dev.roster.server.agent.services.ConsulServices;
import dev.roster.server.registry.AgentChecks;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.regex.Pattern;
import tools.jackson.core.JacksonException;

/**
 * Stands in for a local Consul agent. It parses no Consul request: a server does, and returns the checks to run with its
 * response to a registration. Thread-safe.
 */
public final class ConsulRelay extends ProtocolRelay {

    private static final Pattern REGISTRATION = Pattern.compile("/v1/agent/(service|check)/register");

    /** Writes that may be applied twice. Spring's client does not repeat a failed registration itself. */
    private static final Pattern IDEMPOTENT = Pattern
            .compile(REGISTRATION + "|/v1/agent/check/(pass|warn|fail|update)/.*|/v1/session/renew/.*");

    private static final int MAX_ASSIGNMENT_BYTES = 1 << 20;

    private final Relay relay;
    private final Servers servers;
    private final ConsulLookups lookups;
    private final ConsulServices services;
    private final ConsulSessions sessions;
    private final String host;

    /**
     * Creates the relay.
     *
     * @param relay of the API, whose guards, cache and memory it shares
     * @param servers their Consul ports
     * @param host the address by which other machines reach this one; it names the node
     */
    public ConsulRelay(Relay relay, Servers servers, ConsulServices services, ConsulSessions sessions, String host) {
        this.relay = relay;
        this.servers = servers;
        this.lookups = relay.consulLookups(servers);
        this.services = services;
        this.sessions = sessions;
        this.host = host;
    }

    /** After a restart, resumes the work that waits for these credentials. */
    public void noteCaller(String authorization) {
        services.noteCaller(authorization);
        sessions.noteCaller(authorization);
    }

    /** Saves what outlasts a restart. Call it periodically. */
    public void flush() {
        services.flush();
        sessions.flush();
    }

    @Override
    void serve(Exchange exchange) throws IOException, RelayError, InterruptedException {
        relay.forward(exchange, credentials(exchange), relayed -> {
            noteCaller(relayed.authorization());
            UpstreamRequest request = relayed.withHeader(AgentChecks.HOST_HEADER, host);
            if (ConsulLookups.isOne(exchange) && Callers.holderOf(request).isPresent()) {
                return lookups.serve(exchange, request);
            }
            try (UpstreamResponse reply = servers
                    .send(IDEMPOTENT.matcher(exchange.path()).matches() ? request.repeatable() : request)) {
                pass(exchange, request, reply);
                return Outcome.PASSED;
            }
        });
    }

    /** Looks for a token in Consul's order. */
    private static String credentials(Exchange exchange) {
        String token = exchange.parameter("token").filter(given -> !given.isBlank())
                .orElse(exchange.header("X-Consul-Token"));
        return token.isBlank() ? exchange.header("Authorization") : "Bearer " + token.strip();
    }

    private void pass(Exchange exchange, UpstreamRequest request, UpstreamResponse reply)
            throws IOException, RelayError {
        if (reply.status() == 200 && !reply.header(AgentChecks.ASSIGNMENT_HEADER).isEmpty()) {
            if (!services.assign(assignment(reply), request.authorization(), exchange.isFromThisHost())) {
                throw new RelayError(RelayError.Kind.OVERLOADED, "The agent already checks "
                        + ConsulServices.MAX_SERVICES + " services, so this one will be critical: deregister some");
            }
            exchange.end(ByteBuffer.allocate(0));
            return;
        }
        if (reply.status() == 200 && exchange.method().equals("PUT")
                && REGISTRATION.matcher(exchange.path()).matches()) {
            services.noteOlderServer();
        }
        if (!reply.header(AgentChecks.SESSION_HEADER).isEmpty() && !sessions.keepAlive(request.authorization())) {
            throw new RelayError(RelayError.Kind.OVERLOADED, "The agent already keeps the sessions of "
                    + ConsulSessions.MAX_CALLERS + " tokens alive: destroy some, or share a token");
        }
        exchange.pass(reply);
    }

    private static AgentChecks.Assignment assignment(UpstreamResponse reply) throws RelayError {
        try {
            return Wire.JSON.readValue(reply.body().readNBytes(MAX_ASSIGNMENT_BYTES), AgentChecks.Assignment.class);
        } catch (IOException | JacksonException e) {
            // Without the cause, which may quote a check's secret header.
            throw new RelayError(RelayError.Kind.OUTCOME_UNKNOWN,
                    "The agent could not read the server's response: register again");
        }
    }

    @Override
    void refuse(Exchange exchange, RelayError error) throws IOException {
        int status = switch (error.kind()) {
            case UNAUTHENTICATED -> 403;
            // As Consul does. Go's client keeps a lock through a 500, and gives it up at any other status.
            case NO_SERVER, OUTCOME_UNKNOWN -> 500;
            default -> error.status();
        };
        exchange.respond(status, "text/plain; charset=utf-8",
                StandardCharsets.UTF_8.encode((status == 403 ? "Permission denied: " : "") + error.getMessage()));
    }
}
