package dev.roster.server.protocol.consul;

import com.github.benmanes.caffeine.cache.Cache;
import com.github.benmanes.caffeine.cache.Caffeine;
import dev.roster.server.protocol.port.Response;
import java.lang.ref.SoftReference;
import java.util.function.Supplier;

/** Lets the blocking queries that one change wakes share one encoded response. Thread-safe. */
public final class SharedResponses {
    private static final long MAX_BYTES = 32L * 1024 * 1024;

    /** About what an entry takes beside its texts. */
    private static final int ENTRY_BYTES = 1024;

    private final Cache<Object, Shared> responses = Caffeine.newBuilder().executor(Runnable::run)
            .maximumWeight(MAX_BYTES)
            .weigher((Object question, Shared shared) -> ENTRY_BYTES + question.toString().length()
                    + 2 * shared.response.body().length)
            .build();

    /** The source may be far larger than the response, so the collector may take it. */
    private record Shared(SoftReference<Object> source, Response response) {}

    /**
     * Returns the last response to an equal query, if it was encoded from an equal source.
     *
     * @param source all that determines the response beside path and parameters, including what the caller may see
     */
    public Response get(Request request, Object source, Supplier<Response> encode) {
        return request.mayWait() ? share(request.cacheKey(), source, encode) : encode.get();
    }

    Response share(Object question, Object source, Supplier<Response> encode) {
        return responses.asMap().compute(question, (_, last) -> last != null && source.equals(last.source.get())
                ? last
                : new Shared(new SoftReference<>(source), encode.get())).response;
    }
}
