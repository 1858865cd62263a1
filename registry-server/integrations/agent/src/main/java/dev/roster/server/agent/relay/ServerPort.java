package dev.roster.server.agent.relay;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/** A port of the servers, and how it is probed. No probe needs credentials, or causes work for the leader. */
public enum ServerPort {
    API("/actuator/health/readers", "server"), //
    CONSUL("/v1/status/leader", "server's Consul port"), //
    ETCD("/v2/members/leader", "server's etcd port");

    private final String path;
    private final String label;

    /** The result of a probe that got a response. */
    enum State {
        UP, WITHOUT_LEADER, DOWN
    }

    ServerPort(String path, String label) {
        this.path = path;
        this.label = label;
    }

    UpstreamRequest probe() {
        return UpstreamRequest.get(path, "", Duration.ofSeconds(2));
    }

    /** Reads the whole response. An unexpected status counts as up: a health endpoint may be on another port. */
    State judge(UpstreamResponse reply) throws IOException {
        String start = new String(reply.body().readNBytes(64), StandardCharsets.UTF_8).strip();
        reply.body().transferTo(OutputStream.nullOutputStream());
        if ((this == CONSUL && start.equals("\"\"")) || (this == ETCD && start.contains("During election"))) {
            return State.WITHOUT_LEADER;
        }
        return reply.isUnavailable() ? State.DOWN : State.UP;
    }

    /** Returns what messages call it. */
    String label() {
        return label;
    }
}
