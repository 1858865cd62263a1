package dev.roster.server.protocol.etcd.v3.keys;

import com.google.protobuf.Message;
import dev.roster.etcd.LeaseRef;
import dev.roster.server.protocol.etcd.v3.Responses;
import dev.roster.server.protocol.etcd.v3.StreamHandler;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/**
 * Responds to keep-alives in request order. All leases of a client share one stream, and each response waits for the
 * leader, so many are in flight at a time. A failure ends the stream: a TTL of 0 would make the client abandon its
 * lease.
 */
final class KeepAliveStream implements StreamHandler<LeaseRef> {

    /** The leader responds ten times a second, so this is enough for 100,000 leases of 10 s. */
    static final int MAX_PENDING = 4096;

    /** Approximate memory of a pending keep-alive. */
    private static final int PENDING_BYTES = 512;

    private final Function<LeaseRef, CompletableFuture<Message>> keepAlive;
    private final Responses responses;
    private final Queue<CompletableFuture<Message>> pending = new ArrayDeque<>();
    private boolean lastReceived;

    KeepAliveStream(Function<LeaseRef, CompletableFuture<Message>> keepAlive, Responses responses) {
        this.keepAlive = keepAlive;
        this.responses = responses;
        responses.markUrgent();
    }

    @Override
    public void onRequest(LeaseRef lease) {
        CompletableFuture<Message> answer = keepAlive.apply(lease);
        pending.add(answer);
        responses.hold(PENDING_BYTES);
        var _ = answer.whenComplete((_, _) -> responses.execute(this::onReady));
    }

    @Override
    public boolean takesRequests() {
        return pending.size() < MAX_PENDING;
    }

    @Override
    public void onLastRequest() {
        lastReceived = true;
        onReady();
    }

    @Override
    public void onReady() {
        while (!pending.isEmpty() && pending.element().isDone() && responses.isReady()) {
            responses.release(PENDING_BYTES);
            responses.send(pending.remove().join());
        }
        if (lastReceived && pending.isEmpty()) {
            responses.complete();
        }
    }
}
