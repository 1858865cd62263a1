package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.znodes.ZnodeException.Reason;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/**
 * The response to a request.
 *
 * @param zxid the state that it shows: events up to this are sent before it, later ones after it; 0 if it shows nothing
 *     of the tree
 * @param code as in ZooKeeper's {@code KeeperException.Code}
 * @param isLast whether the connection closes after it
 */
record Reply(long zxid, int code, Consumer<Output> body, boolean isLast) {

    static final int OK = 0;
    static final int RUNTIME_INCONSISTENCY = -2;

    static final Reply EMPTY = bare(0, OK);
    static final Reply MALFORMED = bare(0, -5).last();
    static final Reply UNIMPLEMENTED = bare(0, -6);
    static final Reply AUTH_FAILED = bare(0, -115).last();

    static Reply of(long zxid, Consumer<Output> body) {
        return new Reply(zxid, OK, body, false);
    }

    static Reply bare(long zxid, int code) {
        return new Reply(zxid, code, _ -> {}, false);
    }

    static int codeOf(Reason reason) {
        return switch (reason) {
            case BAD_ARGUMENTS -> -8;
            case NO_NODE -> -101;
            case NO_AUTH -> -102;
            case BAD_VERSION -> -103;
            case NO_CHILDREN_FOR_EPHEMERALS -> -108;
            case NODE_EXISTS -> -110;
            case NOT_EMPTY -> -111;
            case SESSION_EXPIRED -> -112;
            case INVALID_ACL -> -114;
            case SESSION_MOVED -> -118;
            case NO_WATCHER -> -121;
            case QUOTA_EXCEEDED -> -125;
        };
    }

    Reply last() {
        return new Reply(zxid, code, body, true);
    }

    CompletableFuture<Reply> now() {
        return CompletableFuture.completedFuture(this);
    }
}
