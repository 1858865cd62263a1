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
 * Counts large answers and events of keys towards the memory for bodies. Each is a copy that lives for as long as its reader takes;
 * without a bound, small requests whose answers nobody reads would fill the heap. May be used by any thread.
 */
@Component
public final class ResponseBudget {

    /** Up to this size nothing is counted: it is what a connection may buffer anyway. */
    public static final int SMALL_BYTES = 32 * 1024;

    /** As text, a value takes up to twice its bytes. */
    private static final int WEIGHT_OF_TEXT = 2;

    private final BodyBudget bodies;

    /** Makes it. */
    public ResponseBudget(BodyBudget bodies) {
        this.bodies = bodies;
    }

    /**
     * Takes memory, and returns what gives it back. What is larger than a caller's half counts as that half, so that it can be sent.
     *
     * @param reader as {@link CallerQuota#holder} says
     * @throws dev.roster.server.problem.ProblemException if there is no more
     */
    public Runnable take(String reader, long bytes) {
        return bytes <= SMALL_BYTES ? () -> {} : bodies.take(reader, Math.min(bytes, bodies.most() / 2));
    }

    /** Takes memory for keys with so many bytes of each value, until the request of this thread is over. Once for a request. */
    public void take(Caller caller, Stream<KeyValue> keys, int valueBytes) {
        long bytes = keys.mapToLong(key -> key.memoryBytes() - Math.max(0, key.value().size() - valueBytes)).sum();
        RequestContextHolder.currentRequestAttributes().registerDestructionCallback(ResponseBudget.class.getName(),
                take(CallerQuota.holder(caller), WEIGHT_OF_TEXT * bytes), RequestAttributes.SCOPE_REQUEST);
    }
}
