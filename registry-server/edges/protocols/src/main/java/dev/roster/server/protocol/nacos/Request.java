package dev.roster.server.protocol.nacos;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Operation;
import dev.roster.server.protocol.Peer;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A request by gRPC or HTTP. */
public final class Request {
    /** The fields that form the audit target of a call. */
    private static final List<String> TARGETS = List.of("serviceName", "groupName", "ip", "port", "dataId", "group");

    private static final int MAX_TARGET_CHARACTERS = 256;

    private final Fields fields;
    private final String tenant;
    private final CallPipeline.Scope scope;
    private final Source source;

    /** What the transport knows of a request. */
    record Source(Peer peer, @Nullable ClientConnection connection, @Nullable Credentials credentials,
            Function<String, @Nullable String> headers, String clientIp) {}

    Request(Fields fields, String tenant, Tenants tenants, Source source) {
        this.fields = fields;
        this.tenant = tenant;
        this.scope = tenants.scope(tenant);
        this.source = source;
    }

    public Fields fields() {
        return fields;
    }

    /** Returns the tenant in the client's spelling, possibly empty. */
    public String tenant() {
        return tenant;
    }

    /** Returns the namespace of its tenant. */
    public NamespaceName namespace() {
        return scope.namespace();
    }

    /** Returns a header by its name in any case, empty if there is none. */
    public String header(String name) {
        return Objects.requireNonNullElse(source.headers.apply(name.toLowerCase(Locale.ROOT)), "");
    }

    /** Returns the address that the client claims, else that of its connection. It proves nothing. */
    public String clientIp() {
        return source.clientIp.isEmpty() ? peer().address() : source.clientIp;
    }

    /** Returns the application name that a client has sent, empty for the placeholder of Java's client. */
    public static String application(String sent) {
        return sent.equals("unknown") ? "" : sent;
    }

    public Peer peer() {
        return source.peer;
    }

    /** Returns the connection of a request by gRPC. */
    public ClientConnection connection() {
        return Objects.requireNonNull(source.connection, "the request came by HTTP");
    }

    <A> CompletableFuture<A> pass(CallPipeline gate, Operation operation, Function<Caller, CompletableFuture<A>> work) {
        return gate.callIn(scope, operation, source.peer, source.credentials, this::target, work);
    }

    /** Keeps nothing of the request but its credentials, since the call may last for days. */
    CompletableFuture<Void> stay(CallPipeline gate, Operation operation) {
        return gate.callIn(scope, operation, source.peer, source.credentials, Map::of, _ -> new CompletableFuture<>());
    }

    private Map<String, String> target() {
        Map<String, String> target = new HashMap<>(Map.of("namespace", namespace().value()));
        for (String name : TARGETS) {
            fields.findText(name).ifPresent(
                    text -> target.put(name, text.substring(0, Math.min(text.length(), MAX_TARGET_CHARACTERS))));
        }
        return target;
    }
}
