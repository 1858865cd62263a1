package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.kv.KeyLimits;
import dev.roster.server.protocol.Limit;
import dev.roster.server.protocol.Operation;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Credentials;
import io.grpc.Status;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A call with one request.
 *
 * @param <Q> the request
 */
abstract sealed class RunningRequest<Q extends Message> extends RunningCall<Q> {

    final ResponseMemory.Reservation reservation;
    private final Call.Signature<Q> signature;
    private @Nullable Q request;
    private @Nullable Future<?> lasting;
    private boolean writes;

    private RunningRequest(Context context, Call.Signature<Q> signature, Transport transport) {
        super(context, transport);
        this.signature = signature;
        this.reservation = context.memory().new Reservation(transport.peer());
    }

    @Override
    final void onStart() {
        transport.request();
    }

    @Override
    final void onRequest(Q received) {
        if (request != null) {
            throw new EtcdException(Status.Code.INTERNAL, "roster: the call has several requests, expected one");
        }
        request = received;
        transport.request();
    }

    @Override
    final void onLastRequest() {
        Q received = request;
        if (received == null) {
            throw new EtcdException(Status.Code.INTERNAL, "roster: the call has no request, expected one");
        }
        request = null;
        answer(received);
    }

    abstract void answer(Q received);

    /** Runs the work through the call pipeline, and hands its result to {@code use}, which has to end the call. */
    final <T> void pass(Operation operation, Q received, Function<Caller, CompletableFuture<T>> work, Consumer<T> use) {
        Function<Q, Credentials> inRequest = signature.credentials();
        // Clients send an outdated ticket even where none is needed, and do not expect it to be rejected there.
        Credentials inHeaders = operation.isOpen() ? null : transport.credentials();
        CompletableFuture<T> outcome = context.gate().call(operation, transport.peer(),
                inRequest == null ? inHeaders : inRequest.apply(received),
                () -> signature.target().apply(received), work);
        writes = operation.trace() != Operation.Trace.READ;
        // Only lasting work is cancelled. Other work continues in the store anyway, and keeps its quota until done.
        lasting = operation.isLasting() ? outcome : null;
        boolean atOnce = outcome.isDone();
        var _ = outcome.whenComplete((result, failure) -> {
            Runnable last;
            if (failure != null) {
                last = () -> fail(failure);
            } else if (result instanceof Message response && !reservation.keep(response.getSerializedSize())) {
                last = this::dropResponse;
            } else {
                last = () -> use.accept(result);
            }
            if (atOnce) {
                run(last);
            } else {
                execute(last);
            }
        });
    }

    private void dropResponse() {
        transport.peer().noteRejection(Limit.MEMORY,
                signature.name() + ": too many large responses are unread (roster.protocol.max-memory)");
        close(writes ? Statuses.ANSWER_DROPPED : Statuses.BUSY);
    }

    @Override
    final Status statusOf(Throwable cause) {
        if (cause instanceof UnauthenticatedException && signature.credentials() != null) {
            return Statuses.WRONG_PASSWORD;
        }
        Status status = super.statusOf(cause);
        return writes && status.equals(Statuses.TIMED_OUT) ? Statuses.WRITE_TIMED_OUT : status;
    }

    @Override
    void onEnd() {
        reservation.release();
        if (lasting != null) {
            lasting.cancel(false);
        }
    }

    /** Runs a {@link Call.Unary}. */
    static final class Unary<Q extends Message> extends RunningRequest<Q> {

        private final Call.Unary<Q> call;
        private @Nullable ChunkedResponse chunked;

        Unary(Context context, Call.Unary<Q> call, Transport transport) {
            super(context, call.signature(), transport);
            this.call = call;
        }

        @Override
        void answer(Q received) {
            Operation operation = call.operation().apply(received);
            // Lasting work is cancelled through the very future that its handler has returned.
            pass(operation, received, caller -> operation.isLasting()
                    ? call.handler().answer(caller, received, KeyLimits::checkAnswer)
                    : reservation.run(caller, budget -> call.handler().answer(caller, received, budget)),
                    this::respond);
        }

        private void respond(Message response) {
            if (response.getSerializedSize() < ChunkEncoder.CHUNK_BYTES) {
                transport.send(response);
                close(Status.OK);
            } else {
                chunked = new ChunkedResponse(this, response, reservation::blocksOthers);
                chunked.proceed();
            }
        }

        @Override
        void onReady() {
            if (chunked != null) {
                chunked.proceed();
            }
        }

        @Override
        void onEnd() {
            super.onEnd();
            if (chunked != null) {
                chunked.stop();
                // The transport keeps this call until its client has read the status, which may be never.
                chunked = null;
            }
        }
    }

    /** Runs a {@link Call.Download}. */
    static final class Download<Q extends Message> extends RunningRequest<Q> {

        /** How long a client may read nothing: a source holds shared resources, such as the single snapshot slot. */
        private static final int PATIENCE_SECONDS = 60;

        private final Call.Download<Q> call;

        /** What the source waits for before it makes the next response. */
        private volatile CompletableFuture<Boolean> taken = new CompletableFuture<>();
        private volatile boolean ended;

        Download(Context context, Call.Download<Q> call, Transport transport) {
            super(context, call.signature(), transport);
            this.call = call;
        }

        @Override
        void answer(Q received) {
            pass(call.operation(), received, caller -> {
                call.source().send(caller, received, this::sendAndWait);
                return CompletableFuture.completedFuture(true);
            }, _ -> close(Status.OK));
        }

        private void sendAndWait(Message response) {
            CompletableFuture<Boolean> next = new CompletableFuture<>();
            taken = next;
            if (ended) {
                throw new CancellationException("the client has disconnected");
            }
            execute(() -> {
                transport.send(response);
                onReady();
            });
            if (!next.completeOnTimeout(false, PATIENCE_SECONDS, TimeUnit.SECONDS).join()) {
                throw new EtcdException(Status.Code.ABORTED,
                        "roster: the client has read nothing for " + PATIENCE_SECONDS + " s");
            }
        }

        @Override
        void onReady() {
            if (transport.isReady()) {
                taken.complete(true);
            }
        }

        @Override
        void onEnd() {
            super.onEnd();
            ended = true;
            taken.cancel(false);
        }
    }
}
