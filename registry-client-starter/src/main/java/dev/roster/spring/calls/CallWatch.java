package dev.roster.spring.calls;

import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Passes to the recorder what LoadBalancer's lifecycle omits: that a call was cancelled, and how its body ended. A
 * {@code WebClient} hands it over in a request attribute, and a blocking client through its thread. Thread-safe.
 */
final class CallWatch {
    static final String ATTRIBUTE = CallWatch.class.getName();

    private static final ThreadLocal<CallWatch> OFFERED = new ThreadLocal<>();

    private final AtomicReference<@Nullable Consumer<Boolean>> onEnd = new AtomicReference<>();
    private volatile Runnable onCancel = () -> {};

    /** Returns whether a response with this status can still turn out to be an error. */
    static boolean dependsOnBody(int status) {
        return status < 400;
    }

    /** Returns a watch for the next such response that this thread completes. */
    static CallWatch offer() {
        CallWatch watch = new CallWatch();
        OFFERED.set(watch);
        return watch;
    }

    static @Nullable CallWatch take() {
        CallWatch watch = OFFERED.get();
        OFFERED.remove();
        return watch;
    }

    void onCancel(Runnable listener) {
        onCancel = listener;
    }

    /** Sets the listener for the latest attempt. An earlier attempt's body is no longer read. */
    void onEnd(Consumer<Boolean> listener) {
        end(false);
        onEnd.set(listener);
    }

    boolean awaitsBody() {
        return onEnd.get() != null;
    }

    /** Reports that the caller gave up before it had the response. */
    void cancel() {
        end(false);
        onCancel.run();
    }

    /** Reports the end of the body. Only the first report counts. */
    void end(boolean cutOff) {
        Consumer<Boolean> listener = onEnd.getAndSet(null);
        if (listener != null) {
            listener.accept(cutOff);
        }
    }
}
