package dev.roster.server.protocol.consul.keys;

import dev.roster.server.kv.consul.EntrySessions;
import dev.roster.server.kv.consul.Session;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.consul.BlockingReads;
import dev.roster.server.protocol.consul.ConsulError;
import dev.roster.server.protocol.consul.Endpoint;
import dev.roster.server.protocol.consul.Fields;
import dev.roster.server.protocol.consul.Request;
import dev.roster.server.protocol.consul.Responses;
import dev.roster.server.protocol.consul.catalog.NodeChecks;
import dev.roster.server.protocol.port.Response;
import dev.roster.server.registry.instance.AgentChecks;
import dev.roster.server.security.Caller;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

/** {@code /v1/session}. */
public final class SessionEndpoints {

    private static final String PATH = "/v1/session/";
    private static final String NO_ID = "Missing session";

    private final EntrySessions sessions;
    private final BlockingReads reads;
    private final NodeChecks checks;
    private final Duration timeout;

    /** @param timeout of sessions without a TTL; zero for none */
    public SessionEndpoints(EntrySessions sessions, BlockingReads reads, NodeChecks checks, Duration timeout) {
        this.sessions = sessions;
        this.reads = reads;
        this.checks = checks;
        this.timeout = timeout;
    }

    /** Returns the endpoints. */
    public List<Endpoint> all() {
        return List.of(
                Endpoint.of("PUT", PATH + "create", Operation.write("session.create", "session.create"), this::create),
                Endpoint.of("PUT", PATH + "destroy/", Operation.write("session.destroy", "session.end"), this::destroy)
                        .about(request -> Map.of("session", request.rest())),
                Endpoint.of("PUT", PATH + "renew/", Operation.unaudited("session.renew"), this::renew),
                Endpoint.of("PUT", AgentChecks.SESSIONS_PATH, Operation.unaudited("agent.sessions"), this::reportAgent),
                Endpoint.async("GET", PATH + "info/", Operation.read("session.info"), this::info),
                Endpoint.async("GET", PATH + "list", Operation.read("session.list"), this::list),
                Endpoint.async("GET", PATH + "node/", Operation.read("session.node"), this::ofNode));
    }

    private Response create(Caller caller, Request request) {
        Fields body = request.json();
        Session.Terms terms = SessionJson.read(body, request.node());
        Duration ending = SessionJson.timeout(body, timeout);
        requireHealthy(caller, terms);
        String id = sessions.create(caller, terms, ending,
                dependsOnAgent(request, terms) ? AgentChecks.ALIVE_FOR : Duration.ZERO);
        return marked(Responses.written(json -> json.writeStartObject().writeStringProperty("ID", id).writeEndObject()),
                request, terms);
    }

    private static boolean dependsOnAgent(Request request, Session.Terms terms) {
        return request.agentHost() != null && terms.node().equalsIgnoreCase(request.node())
                && terms.nodeChecks().contains(Session.Terms.AGENT_CHECK);
    }

    /** Asks the agent to report with this caller's credentials. */
    private static Response marked(Response response, Request request, Session.Terms terms) {
        return dependsOnAgent(request, terms) ? response.withHeader(AgentChecks.SESSION_HEADER, "true") : response;
    }

    private Response reportAgent(Caller caller, Request request) {
        int count = sessions.reportAgent(caller, request.node());
        return Responses.written(json -> json.writeNumber(count));
    }

    private void requireHealthy(Caller caller, Session.Terms terms) {
        for (String check : terms.checks()) {
            if (!checks.isHealthy(caller, terms.node(), check)) {
                throw new ConsulError(500,
                        "Check '" + check + "' of node '" + terms.node() + "' is missing or in critical state");
            }
        }
    }

    private Response destroy(Caller caller, Request request) {
        sessions.destroy(caller, request.requireRest(NO_ID));
        return Responses.of(true);
    }

    private Response renew(Caller caller, Request request) {
        String id = request.requireRest(NO_ID);
        Session session = sessions.renew(caller, id)
                .orElseThrow(() -> new ConsulError(404, "Session id '" + id + "' not found"));
        return marked(SessionJson.reply(List.of(session)), request, session.terms());
    }

    private CompletableFuture<Response> info(Caller caller, Request request) {
        String id = request.requireRest(NO_ID);
        return reads.answer(request, () -> sessions.find(caller, id), SessionJson::reply);
    }

    private CompletableFuture<Response> list(Caller caller, Request request) {
        return reads.answer(request, () -> sessions.list(caller, _ -> true), SessionJson::reply);
    }

    private CompletableFuture<Response> ofNode(Caller caller, Request request) {
        String node = request.requireRest("Missing node name");
        return reads.answer(request,
                () -> sessions.list(caller, session -> session.terms().node().equalsIgnoreCase(node)),
                SessionJson::reply);
    }
}
