package dev.roster.server.protocol.port;

import dev.roster.server.protocol.Protocol;
import io.grpc.ServerServiceDefinition;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * Something that the port of a protocol serves. A protocol may have several.
 *
 * @param grpc services; {@link Connection#of} tells the peer of a call
 * @param http handlers, each for a path such as {@code /v2/keys} and all below it; the longest path wins
 * @param frames what the port serves in place of gRPC and HTTP, else null
 */
public record Routes(Protocol protocol, List<ServerServiceDefinition> grpc, Map<String, HttpHandler> http,
        @Nullable Frames frames) {

    public Routes {
        grpc = List.copyOf(grpc);
        http = Map.copyOf(http);
    }

    /** Makes routes of gRPC and HTTP. */
    public Routes(Protocol protocol, List<ServerServiceDefinition> grpc, Map<String, HttpHandler> http) {
        this(protocol, grpc, http, null);
    }

    /** Makes the only routes of a protocol that has messages of its own. */
    public Routes(Protocol protocol, Frames frames) {
        this(protocol, List.of(), Map.of(), frames);
    }

    /** Returns one handler for the paths of all. */
    static HttpHandler handlerOf(List<Routes> all) {
        // In this order a path comes before its prefixes.
        Map<String, HttpHandler> handlers = new TreeMap<>(Comparator.reverseOrder());
        all.forEach(routes -> routes.http.forEach((path, handler) -> {
            if (handlers.put(path.endsWith("/") ? path : path + "/", handler) != null) {
                throw new IllegalStateException("two handlers for " + path);
            }
        }));
        return exchange -> {
            String path = exchange.path() + "/";
            for (Map.Entry<String, HttpHandler> route : handlers.entrySet()) {
                if (path.startsWith(route.getKey())) {
                    route.getValue().handle(exchange);
                    return;
                }
            }
            exchange.respondText(404, "404 page not found\n");
        };
    }
}
