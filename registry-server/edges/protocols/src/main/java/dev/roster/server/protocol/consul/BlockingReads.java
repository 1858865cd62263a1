package dev.roster.server.protocol.consul;

import dev.roster.server.kv.consul.IndexedRead;
import dev.roster.server.protocol.port.Response;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import tools.jackson.core.JsonGenerator;

/** Serves reads of keys, sessions, events and prepared queries as blocking queries. */
public final class BlockingReads {

    private final Queries queries;
    private final Executor waker;
    private final SharedResponses shared = new SharedResponses();

    /**
     * @param waker wakes waiting queries
     */
    public BlockingReads(Queries queries, Executor waker) {
        this.queries = queries;
        this.waker = waker;
    }

    /** A waiting query does not retain its result, which may be large. The reply must not depend on the caller. */
    public <T> CompletableFuture<Response> answer(Request request, Supplier<IndexedRead<T>> read,
            Function<List<T>, Response> reply) {
        AtomicReference<@Nullable IndexedRead<T>> last = new AtomicReference<>();
        return queries.answerFresh(request, () -> {
            IndexedRead<T> seen = read.get();
            last.set(seen);
            return new Queries.Reading(seen.index(),
                    () -> shared.get(request, seen.found(), () -> reply.apply(seen.found())));
        }, _ -> Objects.requireNonNull(last.getAndSet(null)).change(waker));
    }

    /** Returns a JSON array. */
    public static <T> Response listOf(List<T> items, BiConsumer<JsonGenerator, T> writer) {
        return Responses.written(json -> {
            json.writeStartArray();
            items.forEach(item -> writer.accept(json, item));
            json.writeEndArray();
        });
    }
}
