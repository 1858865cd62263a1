package dev.roster.server.protocol.etcd.v3;

import com.google.protobuf.Message;
import dev.roster.server.admission.CatchUp;
import dev.roster.server.problem.ProblemTable;
import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.Limit;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import io.grpc.Status;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;

/**
 * A call from its first byte to its status, on any transport. Its state is confined to the connection's thread: other
 * threads hand results over by {@link #execute}. So nothing is locked, and the responses of one store batch leave in
 * one write.
 *
 * @param <Q> the request
 */
abstract sealed class RunningCall<Q extends Message> implements Executor permits RunningRequest, RunningStream {

    /** What all calls share. */
    record Context(CallPipeline gate, Headers headers, Statuses statuses, ResponseMemory memory, CatchUp catchUp) {
        /** A member of etcd serves no client before that, or while it stops, so clients expect no "no leader" then. */
        boolean hasJoined() {
            return catchUp.isReached() && !gate.isStopping();
        }
    }

    final Context context;
    final Transport transport;
    private boolean over;

    RunningCall(Context context, Transport transport) {
        this.context = context;
        this.transport = transport;
    }

    /** Returns a call that is yet to be {@linkplain #start started}. */
    static <Q extends Message> RunningCall<Q> of(Context context, Call<Q> call, Transport transport) {
        return switch (call) {
            case Call.Unary<Q> unary -> new RunningRequest.Unary<>(context, unary, transport);
            case Call.Download<Q> download -> new RunningRequest.Download<>(context, download, transport);
            case Call.Streaming<Q> streaming -> new RunningStream<>(context, streaming, transport);
        };
    }

    final void start() {
        run(() -> {
            if (lacksLeader()) {
                close(Statuses.NO_LEADER);
            } else {
                onStart();
            }
        });
    }

    /** Does a step of the call now, unless it is over. */
    final void run(Runnable step) {
        if (over) {
            return;
        }
        try {
            step.run();
            if (!over) {
                afterStep();
            }
        } catch (RuntimeException e) {
            // Report any failure to the client; other calls on the connection continue.
            fail(e);
        }
    }

    @Override
    public final void execute(Runnable step) {
        handOver(() -> run(step));
    }

    /** Runs a task on the thread of the connection, even if the call is over by then. */
    final void handOver(Runnable task) {
        try {
            transport.peer().executor().execute(task);
        } catch (RejectedExecutionException _) {
            // The port has stopped, which has cancelled its calls.
        }
    }

    /** Ends the call because its client has gone. */
    final void cancel() {
        if (!over) {
            over = true;
            onEnd();
        }
    }

    final void fail(Throwable failure) {
        Throwable cause = ProblemTable.unwrap(failure);
        Status status = statusOf(cause);
        // The pipeline notes the limits that all protocols share.
        if (cause instanceof EtcdException e && (e.is(Statuses.TOO_LARGE) || e.is(Statuses.TOO_MANY_OPERATIONS))) {
            transport.peer().noteRejection(Limit.REQUEST_SIZE, String.valueOf(status.getDescription()));
        }
        close(status);
    }

    final void close(Status status) {
        if (status.equals(Statuses.NO_LEADER)) {
            closeWithoutLeader();
        } else {
            end(status);
        }
    }

    void closeWithoutLeader() {
        end(context.hasJoined() ? Statuses.NO_LEADER : Statuses.NOT_READY);
    }

    final void end(Status status) {
        if (!over) {
            cancel();
            transport.close(status);
        }
    }

    final boolean isOver() {
        return over;
    }

    final boolean lacksLeader() {
        return transport.requiresLeader() && !context.headers().hasLeader();
    }

    /** Maps a failure to a status. */
    Status statusOf(Throwable cause) {
        return cause instanceof UnauthenticatedException && transport.credentials() == null
                ? Statuses.NO_CREDENTIALS
                : context.statuses().of(cause);
    }

    abstract void onStart();

    abstract void onRequest(Q request);

    abstract void onLastRequest();

    void onReady() {}

    void afterStep() {}

    /** Releases the call's resources. Called once. */
    abstract void onEnd();
}
