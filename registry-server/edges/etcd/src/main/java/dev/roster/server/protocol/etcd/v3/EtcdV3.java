package dev.roster.server.protocol.etcd.v3;

import dev.roster.server.admission.CatchUp;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Protocol;
import dev.roster.server.protocol.port.HttpExchange;
import dev.roster.server.protocol.port.HttpHandler;
import dev.roster.server.protocol.port.Routes;
import io.grpc.ServerServiceDefinition;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** Makes the routes of etcd's port from calls: a method of gRPC for each, and its paths in the JSON gateway. */
public final class EtcdV3 {

    /** Where the gateway is. Clients that were made for etcd 3.3 use the second. */
    private static final List<String> ROOTS = List.of("/v3", "/v3beta");

    private final RunningCall.Context context;
    private final Map<String, ServerServiceDefinition.Builder> byService = new LinkedHashMap<>();
    private final Map<String, Call<?>> byPath = new HashMap<>();

    private EtcdV3(RunningCall.Context context) {
        this.context = context;
    }

    /** Returns the routes to all calls of some services. */
    public static Routes routes(CallPipeline gate, Headers headers, List<EtcdService> services, ResponseMemory memory,
            CatchUp catchUp) {
        EtcdV3 all = new EtcdV3(new RunningCall.Context(gate, headers, new Statuses(gate), memory, catchUp));
        services.forEach(service -> service.calls().forEach(all::add));
        HttpHandler gateway = all::serve;
        return new Routes(Protocol.ETCD,
                all.byService.values().stream().map(ServerServiceDefinition.Builder::build).toList(),
                ROOTS.stream().collect(Collectors.toMap(root -> root, _ -> gateway)));
    }

    private void add(Call<?> call) {
        String name = call.signature().name();
        byService.computeIfAbsent(name.substring(0, name.indexOf('/')), ServerServiceDefinition::builder)
                .addMethod(GrpcTransport.method(context, call));
        for (String path : call.signature().paths()) {
            for (String root : ROOTS) {
                if (byPath.put(root + "/" + path, call) != null) {
                    throw new IllegalStateException("Two calls have the path " + path);
                }
            }
        }
    }

    private void serve(HttpExchange exchange) {
        Call<?> call = byPath.get(exchange.path());
        if (call == null) {
            exchange.respondText(404, "Not Found\n");
        } else if (exchange.method().equals("POST")) {
            GatewayTransport.serve(context, call, exchange);
        } else {
            exchange.respondText(405, "Method Not Allowed\n");
        }
    }
}
