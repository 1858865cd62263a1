package dev.roster.server.protocol.etcd.v2;

import dev.roster.server.kv.etcd2.NodeChange;
import dev.roster.server.kv.etcd2.NodePath;
import dev.roster.server.kv.etcd2.NodeWatch;

/** What a request at {@code /v2/keys} asks for. */
sealed interface KeyRequest {

    /** Reads a node. */
    record Get(NodePath path, boolean recursive, boolean quorum) implements KeyRequest {}

    /** Waits for one event, or with {@code stream} for all. */
    record Wait(NodeWatch.Scope scope, boolean stream) implements KeyRequest {}

    /** Makes a change; with {@code terse} the response has only the action. */
    record Write(NodeChange change, boolean terse) implements KeyRequest {}
}
