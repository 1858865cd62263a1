package dev.roster.server.protocol.zookeeper;

import dev.roster.server.kv.Tree;
import dev.roster.server.kv.znodes.Access;
import dev.roster.server.kv.znodes.Change;
import dev.roster.server.kv.znodes.ZnodeException;
import dev.roster.server.kv.znodes.ZnodeException.Reason;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Credentials;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A parsed request that has not started yet.
 *
 * @param changes what it writes
 * @param shown credentials that it signs in with
 * @param work runs on the thread of the connection
 */
record Request(OpCode type, List<Change> changes, @Nullable Credentials shown,
        Function<Access, CompletableFuture<Reply>> work) {

    /** Maximum characters of a path in the audit log. */
    private static final int MAX_NOTED_LENGTH = 200;

    Request(OpCode type, Function<Access, CompletableFuture<Reply>> work) {
        this(type, List.of(), null, work);
    }

    /** Returns what the audit log names: of a multi, the first path. */
    Map<String, String> target() {
        String path = changes.isEmpty() ? "" : changes.getFirst().path();
        return Map.of("tree", Tree.Kind.ZOOKEEPER.label(), "key",
                path.substring(0, Math.min(path.length(), MAX_NOTED_LENGTH)));
    }

    /**
     * Maps a failure to a response. Empty if ZooKeeper has no code for it: the connection then closes, which leaves the
     * outcome unknown and makes the client try another member.
     */
    Optional<Reply> refusal(Throwable failure, long zxid) {
        return switch (failure) {
            // Clients ignore this response, and would wait for events forever.
            case Throwable _ when type == OpCode.SET_WATCHES || type == OpCode.SET_WATCHES2 -> Optional.empty();
            case Throwable _ when type == OpCode.CONNECT -> Optional.empty();
            case UnauthenticatedException _,ForbiddenException _ ->
                Optional.of(type == OpCode.AUTH ? Reply.AUTH_FAILED : refused(Reason.NO_AUTH, 0, 0));
            case ZnodeException e when e.reason() != Reason.SESSION_EXPIRED && e.reason() != Reason.SESSION_MOVED ->
                Optional.of(refused(e.reason(), e.step(), zxid));
            default -> Optional.empty();
        };
    }

    /** A multi reports its error at the failed step, not in its header. */
    private Reply refused(Reason reason, int step, long zxid) {
        if (type != OpCode.MULTI || changes.isEmpty()) {
            return Reply.bare(zxid, Reply.codeOf(reason));
        }
        return Reply.of(zxid, out -> {
            IntStream.range(0, step).forEach(_ -> out.failedStep(Reply.OK));
            out.failedStep(Reply.codeOf(reason));
            IntStream.range(step + 1, changes.size()).forEach(_ -> out.failedStep(Reply.RUNTIME_INCONSISTENCY));
            out.endOfSteps();
        });
    }
}
