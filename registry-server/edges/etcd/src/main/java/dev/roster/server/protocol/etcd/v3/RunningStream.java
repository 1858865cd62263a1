package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.Limit;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Credentials;
import dev.roster.server.security.Tickets;
import io.grpc.Status;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Runs a {@link Call.Streaming}. Requests are read one by one, and only while responses go out: a client that never
 * reads gets backpressure, and nothing piles up.
 *
 * @param <Q> the requests
 */
final class RunningStream<Q extends Message> extends RunningCall<Q> implements Responses {

    /** After so long without a leader, clients that require one are sent elsewhere. An election takes less. */
    private static final int LEADERLESS_SECONDS = 3;

    /** How long a stream stays open only to report that its caller is unauthenticated. */
    private static final int REFUSING_SECONDS = 5;

    /** How long a member that is not ready keeps a stream, since Go's client opens the next without a pause. */
    private static final int RETRY_MILLIS = 250;

    private final Call.Streaming<Q> call;

    /** Holds the caller's share of streams until it is completed. */
    private final CompletableFuture<Boolean> lifetime = new CompletableFuture<>();

    private @Nullable StreamHandler<Q> conversation;
    private @Nullable Future<?> clock;
    private boolean requested;
    private boolean lastReceived;
    private int secondsWithoutLeader;
    private long heldBytes;

    RunningStream(Context context, Call.Streaming<Q> call, Transport transport) {
        super(context, transport);
        this.call = call;
    }

    @Override
    void onStart() {
        if (!context.catchUp().isReached()) {
            closeWithoutLeader();
            return;
        }
        Credentials shown = call.renewsOnly() ? Tickets.forRenewal(transport.credentials()) : transport.credentials();
        var _ = context.gate().call(call.operation(), transport.peer(), shown, caller -> {
            execute(() -> begin(call.opener().apply(caller, this)));
            return lifetime;
        }).whenComplete((_, failure) -> {
            if (failure != null) {
                execute(() -> refuse(ProblemTable.unwrap(failure)));
            }
        });
    }

    private void begin(StreamHandler<Q> opened) {
        conversation = opened;
        clock = transport.peer().executor().scheduleWithFixedDelay(() -> run(() -> onSecond(opened)), 1, 1,
                TimeUnit.SECONDS);
        if (lastReceived) {
            opened.onLastRequest();
        }
    }

    private void refuse(Throwable cause) {
        Function<Status, Message> refusal = call.refusal();
        Status status = statusOf(cause);
        if (conversation != null && cause instanceof ForbiddenException) {
            // The caller has lost some right, perhaps none that this stream needs.
            close(Statuses.RIGHTS_ENDED);
        } else if (conversation == null && refusal != null && cause instanceof UnauthenticatedException) {
            begin(new Refusing(refusal.apply(status), status));
        } else {
            close(status);
        }
    }

    /** Only a client that has required a leader gets the status at which it gives up. */
    @Override
    void closeWithoutLeader() {
        if (context.hasJoined() && lacksLeader()) {
            end(Statuses.NO_LEADER);
        } else if (conversation != null) {
            end(Statuses.NOT_READY);
        } else {
            var _ = transport.peer().executor().schedule(() -> end(Statuses.NOT_READY), RETRY_MILLIS,
                    TimeUnit.MILLISECONDS);
        }
    }

    private void onSecond(StreamHandler<Q> opened) {
        secondsWithoutLeader = lacksLeader() ? secondsWithoutLeader + 1 : 0;
        if (secondsWithoutLeader > LEADERLESS_SECONDS) {
            close(Statuses.NO_LEADER);
        } else {
            opened.onSecond();
        }
    }

    @Override
    void onRequest(Q request) {
        requested = false;
        Objects.requireNonNull(conversation).onRequest(request);
    }

    @Override
    void onLastRequest() {
        lastReceived = true;
        if (conversation != null) {
            conversation.onLastRequest();
        }
    }

    @Override
    void onReady() {
        if (conversation != null) {
            conversation.onReady();
        }
    }

    @Override
    void afterStep() {
        if (!requested && !lastReceived && conversation != null && conversation.takesRequests() && isReady()) {
            requested = true;
            transport.request();
        }
    }

    @Override
    Status statusOf(Throwable cause) {
        return conversation != null && cause instanceof UnauthenticatedException
                ? Statuses.RIGHTS_ENDED
                : super.statusOf(cause);
    }

    @Override
    void onEnd() {
        lifetime.complete(true);
        if (clock != null) {
            clock.cancel(false);
        }
        transport.peer().release(heldBytes);
        if (conversation != null) {
            conversation.onClose();
        }
    }

    @Override
    public boolean isReady() {
        return !isOver() && transport.isReady();
    }

    @Override
    public void markUrgent() {
        transport.markUrgent();
    }

    @Override
    public void send(Message response) {
        if (!isOver()) {
            transport.send(response);
        }
    }

    @Override
    public void hold(long bytes) {
        heldBytes += bytes;
        transport.peer().hold(bytes);
    }

    @Override
    public void noteRejection(Limit limit, String detail) {
        transport.peer().noteRejection(limit, detail);
    }

    @Override
    public void release(long bytes) {
        heldBytes -= bytes;
        transport.peer().release(bytes);
    }

    @Override
    public void complete() {
        close(Status.OK);
    }

    /** Rejects each request. An immediate status would overtake that in the client, which would not sign in. */
    private final class Refusing implements StreamHandler<Q> {
        private final Message refusal;
        private final Status status;
        private int seconds;

        Refusing(Message refusal, Status status) {
            this.refusal = refusal;
            this.status = status;
        }

        @Override
        public void onRequest(Q request) {
            send(refusal);
        }

        @Override
        public void onSecond() {
            if (++seconds >= REFUSING_SECONDS) {
                close(status);
            }
        }
    }
}
