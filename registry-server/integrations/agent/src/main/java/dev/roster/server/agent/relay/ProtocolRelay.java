package dev.roster.server.agent.relay;

import java.io.IOException;
import java.util.List;
import org.eclipse.jetty.server.ConnectionFactory;
import org.eclipse.jetty.server.HttpConfiguration;

/** Serves one of the agent's ports for the clients of another system, by forwarding to the servers' port for them. */
public abstract sealed class ProtocolRelay permits ConsulRelay, EtcdRelay {

    /** Forwards a request, or throws before the response has begun. */
    abstract void serve(Exchange exchange) throws IOException, RelayError, InterruptedException;

    /** Responds with an error in the format that the protocol's clients understand. */
    abstract void refuse(Exchange exchange, RelayError error) throws IOException;

    /** Returns what the port speaks besides HTTP/1.1. */
    List<ConnectionFactory> upgrades(HttpConfiguration http) {
        return List.of();
    }
}
