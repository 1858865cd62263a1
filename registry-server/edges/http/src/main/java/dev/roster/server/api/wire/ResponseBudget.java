package dev.roster.server.api.wire;

import dev.roster.server.admission.BodyBudget;
import dev.roster.server.admission.CallerQuota;
import dev.roster.server.security.Caller;
import dev.roster.server.store.KeyValue;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Charges large key responses and events to the memory budget for bodies. Each is a copy that lives until its reader
 * has read it; without a limit, small requests whose responses are never read would fill the heap. Thread-safe.
 */
@Component
public final class ResponseBudget {

    /** Up to this size nothing is counted: it is what a connection may buffer anyway. */
    public static final int SMALL_BYTES = 32 * 1024;

    /** As text, a value takes up to twice its bytes. */
    private static final int WEIGHT_OF_TEXT = 2;

    private final BodyBudget bodies;

    public ResponseBudget(BodyBudget bodies) {
        this.bodies = bodies;
    }

    /**
     * Reserves memory, and returns the task that releases it. A size above a caller's half of the budget counts as that
     * half, so that it can be sent.
     *
     * @param reader as identified by {@link CallerQuota#holder}
     * @throws dev.roster.server.problem.ProblemException if the budget is exhausted
     */
    public Runnable take(String reader, long bytes) {
        return bytes <= SMALL_BYTES ? () -> {} : bodies.take(reader, Math.min(bytes, bodies.most() / 2));
    }

    /** Reserves memory for keys with truncated values, until the current request ends. Call once per request. */
    public void take(Caller caller, Stream<KeyValue> keys, int valueBytes) {
        long bytes = keys.mapToLong(key -> key.memoryBytes() - Math.max(0, key.value().size() - valueBytes)).sum();
        RequestContextHolder.currentRequestAttributes().registerDestructionCallback(ResponseBudget.class.getName(),
                take(CallerQuota.holder(caller), WEIGHT_OF_TEXT * bytes), RequestAttributes.SCOPE_REQUEST);
    }
}
