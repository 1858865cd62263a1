package dev.roster.server.api.kv;

import dev.roster.server.store.KeyValue;
import dev.roster.server.web.ProblemException;
import dev.roster.server.web.ProblemKind;
import dev.roster.server.web.ProblemReport;
import java.time.Duration;
import java.util.concurrent.Semaphore;
import java.util.stream.Stream;
import org.springframework.stereotype.Component;
import org.springframework.web.context.request.RequestAttributes;
import org.springframework.web.context.request.RequestContextHolder;

/**
 * Bounds the keys and values in all answers that are being sent. An answer is a copy, which lives for as long as its reader takes;
 * without a bound, small requests whose answers nobody reads would fill the heap. May be used by any thread of a request.
 */
@Component
final class AnswerBudget {

    /** Answers up to this size are not counted: they fit the buffers of a connection, and wait for nobody. */
    private static final long SMALL_BYTES = 32 * 1024;

    /** As text, a value takes up to twice its bytes; so this is an eighth of the heap at most. */
    private static final int PART_OF_HEAP = 16;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final int most;
    private final Semaphore free;

    AnswerBudget() {
        this((int) Math.min(Runtime.getRuntime().maxMemory() / PART_OF_HEAP, Integer.MAX_VALUE));
    }

    AnswerBudget(int mostBytes) {
        this.most = mostBytes;
        this.free = new Semaphore(mostBytes);
    }

    /** Takes room for keys with so many bytes of each value until the request is over, or refuses it. Once for a request. */
    void take(Stream<KeyValue> keys, int valueBytes) {
        long bytes = keys.mapToLong(key -> key.memoryBytes() - Math.max(0, key.value().size() - valueBytes)).sum();
        if (bytes <= SMALL_BYTES) {
            return;
        }
        RequestAttributes request = RequestContextHolder.currentRequestAttributes();
        int taken = (int) Math.min(bytes, most);
        if (!free.tryAcquire(taken)) {
            throw new ProblemException(ProblemReport.of(ProblemKind.OVERLOADED,
                    "This member is sending as many keys as it has memory for: ask again, or for less")
                    .withRetryAfter(RETRY_AFTER));
        }
        request.registerDestructionCallback(AnswerBudget.class.getName(), () -> free.release(taken),
                RequestAttributes.SCOPE_REQUEST);
    }
}
