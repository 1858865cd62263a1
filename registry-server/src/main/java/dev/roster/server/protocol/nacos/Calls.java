package dev.roster.server.protocol.nacos;

import java.util.List;
import java.util.Set;
import tools.jackson.databind.node.ObjectNode;

/** A part of what Nacos' ports serve. */
public interface Calls {
    /** Returns those of gRPC. */
    default List<Call<ObjectNode>> rpcs() {
        return List.of();
    }

    /** Returns those of HTTP. */
    default List<Call<Reply>> endpoints() {
        return List.of();
    }

    /** Returns what clients must be told before they make these calls, such as {@code fuzzyWatch}. */
    default Set<String> abilities() {
        return Set.of();
    }
}
