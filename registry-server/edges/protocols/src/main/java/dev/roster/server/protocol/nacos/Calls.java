package dev.roster.server.protocol.nacos;

import dev.roster.server.protocol.port.Response;
import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** A part of what Nacos' ports serve. */
public interface Calls {
    /** Returns the gRPC calls. */
    default List<Call<ObjectNode>> rpcs() {
        return List.of();
    }

    /** Returns the HTTP calls. */
    default List<Call<Response>> endpoints() {
        return List.of();
    }

    /** Returns the abilities to advertise to clients for these calls, such as {@code fuzzyWatch}. */
    default Set<String> abilities() {
        return Set.of();
    }
}
