package dev.roster.server.protocol.nacos.config;

import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;

/** Runs a check after each wake-up, one at a time. Wake-ups during a check coalesce into one more. Thread-safe. */
final class Recheck implements Runnable {

    private final Executor executor;
    private final Runnable check;
    private final Consumer<RuntimeException> onFailure;
    private final AtomicInteger wakings = new AtomicInteger();

    /** After a failure no further check runs. */
    Recheck(Executor executor, Runnable check, Consumer<RuntimeException> onFailure) {
        this.executor = executor;
        this.check = check;
        this.onFailure = onFailure;
    }

    @Override
    public void run() {
        if (wakings.getAndIncrement() == 0) {
            executor.execute(this::drain);
        }
    }

    private void drain() {
        try {
            for (int seen = wakings.get(); seen > 0; seen = wakings.addAndGet(-seen)) {
                check.run();
            }
        } catch (RuntimeException e) {
            onFailure.accept(e);
        }
    }
}
