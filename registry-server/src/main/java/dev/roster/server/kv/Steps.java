package dev.roster.server.kv;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import java.time.Duration;
import java.util.concurrent.CompletionException;
import java.util.function.Function;

/** What the steps of a change need that follow one another on different threads. */
public final class Steps {

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private Steps() {}

    /** Returns a step that runs on behalf of whom this thread changes the store, whichever thread runs it. */
    static <T, R> Function<T, R> carried(Function<T, R> step) {
        AuditContext.Act act = AuditContext.ofChange().orElse(null);
        return input -> act == null
                ? AuditContext.outside(() -> step.apply(input))
                : AuditContext.during(act, () -> step.apply(input));
    }

    /** Returns why an earlier step has failed. */
    static Throwable causeOf(Throwable failure) {
        return failure instanceof CompletionException && failure.getCause() != null ? failure.getCause() : failure;
    }

    /** Returns what tells a caller that nothing was done, and to come again. */
    public static StoreOverloadedException busy() {
        return new StoreOverloadedException(RETRY_AFTER);
    }
}
