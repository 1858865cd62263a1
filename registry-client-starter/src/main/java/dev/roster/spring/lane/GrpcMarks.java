package dev.roster.spring.lane;

import io.grpc.ClientCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.Status;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Moves the mark between the metadata of gRPC calls and threads. Each callback of a call may run on another thread.
 * For the starter's own use.
 */
public final class GrpcMarks implements ServerInterceptor {
    private static final Metadata.Key<String> BAGGAGE = key(Baggage.HEADER);

    private final IncomingMarks marks;
    private final Metadata.@Nullable Key<String> header;

    GrpcMarks(IncomingMarks marks) {
        this.marks = marks;
        String name = marks.header();
        this.header = name == null ? null : textKey(name);
    }

    /** Returns the key of a header in gRPC metadata; null if no text can have that name there. */
    public static Metadata.@Nullable Key<String> textKey(String header) {
        try {
            return key(header);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static Metadata.Key<String> key(String header) {
        return Metadata.Key.of(header, Metadata.ASCII_STRING_MARSHALLER);
    }

    /** Returns the first value of a header, as HTTP does; {@link Metadata#get} returns the last. */
    public static @Nullable String first(Metadata headers, Metadata.@Nullable Key<String> key) {
        Iterable<String> values = key == null ? null : headers.getAll(key);
        return values == null ? null : values.iterator().next();
    }

    /** Puts the mark into the baggage of an outgoing call. */
    public static void mark(Metadata headers, String lane) {
        headers.put(BAGGAGE, Baggage.withLane(removeBaggage(headers), lane));
    }

    private static List<String> removeBaggage(Metadata headers) {
        List<String> values = new ArrayList<>();
        Iterable<String> removed = headers.removeAll(BAGGAGE);
        if (removed != null) {
            removed.forEach(values::add);
        }
        return values;
    }

    @Override
    public <Q, R> ServerCall.Listener<Q> interceptCall(ServerCall<Q, R> call, Metadata headers,
            ServerCallHandler<Q, R> next) {
        List<String> baggage = removeBaggage(headers);
        String lane = marks.lane(name -> first(headers, header), baggage);
        (Baggage.mentionsLane(baggage) ? Baggage.withoutLane(baggage) : baggage)
                .forEach(value -> headers.put(BAGGAGE, value));
        if (lane == null) {
            return next.startCall(call, headers);
        }
        if (header != null) {
            headers.discardAll(header);
        }
        return new Served<>(get(lane, () -> next.startCall(call, headers)), lane);
    }

    /** Returns a listener whose callbacks run in a lane, so that the calls that they start stay in it. */
    public static <R> ClientCall.Listener<R> inLane(ClientCall.Listener<R> listener, String lane) {
        return new Responses<>(listener, lane);
    }

    private static <V> V get(String lane, Supplier<V> work) {
        String before = Lane.CURRENT.get();
        Lane.CURRENT.set(lane);
        try {
            return work.get();
        } finally {
            if (before == null) {
                Lane.CURRENT.remove();
            } else {
                Lane.CURRENT.set(before);
            }
        }
    }

    private static void run(String lane, Runnable work) {
        var unused = get(lane, () -> {
            work.run();
            return true;
        });
    }

    private static final class Served<Q> extends ServerCall.Listener<Q> {
        private final ServerCall.Listener<Q> next;
        private final String lane;

        Served(ServerCall.Listener<Q> next, String lane) {
            this.next = next;
            this.lane = lane;
        }

        @Override
        public void onMessage(Q message) {
            run(lane, () -> next.onMessage(message));
        }

        @Override
        public void onHalfClose() {
            run(lane, next::onHalfClose);
        }

        @Override
        public void onCancel() {
            run(lane, next::onCancel);
        }

        @Override
        public void onComplete() {
            run(lane, next::onComplete);
        }

        @Override
        public void onReady() {
            run(lane, next::onReady);
        }
    }

    private static final class Responses<R> extends ClientCall.Listener<R> {
        private final ClientCall.Listener<R> next;
        private final String lane;

        Responses(ClientCall.Listener<R> next, String lane) {
            this.next = next;
            this.lane = lane;
        }

        @Override
        public void onHeaders(Metadata headers) {
            run(lane, () -> next.onHeaders(headers));
        }

        @Override
        public void onMessage(R message) {
            run(lane, () -> next.onMessage(message));
        }

        @Override
        public void onClose(Status status, Metadata trailers) {
            run(lane, () -> next.onClose(status, trailers));
        }

        @Override
        public void onReady() {
            run(lane, next::onReady);
        }
    }
}
