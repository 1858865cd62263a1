package dev.roster.server.agent.services;

import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.instance.CheckMethod.Schedule;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs a check immediately and then periodically on its own thread, whether or not a server is reachable. */
final class RunningCheck {
    private static final Logger log = LoggerFactory.getLogger(RunningCheck.class);

    private final CheckId id;
    private final Schedule schedule;
    private final int firstFailures;
    private final Thread thread;
    private volatile @Nullable Result result;

    /** Runs a check and blocks for the result. */
    interface Maker {
        Result make(LocalCheck check) throws InterruptedException;
    }

    /** Runs one particular check and blocks for the result. */
    interface Attempt {
        Result run() throws InterruptedException;
    }

    RunningCheck(LocalCheck check, Maker maker, Consumer<Result> onChange, ThreadFactory threads) {
        this(check.id(), check.schedule(), false, () -> maker.make(check), onChange, threads);
    }

    /** @param onChange receives each result that changes the status */
    RunningCheck(CheckId id, Schedule schedule, boolean startsHealthy, Attempt attempt, Consumer<Result> onChange,
            ThreadFactory threads) {
        this.id = id;
        this.schedule = schedule;
        // If the servers treat it as critical until the first result, an initial failure only adds the reason.
        this.firstFailures = startsHealthy ? schedule.failures() : 1;
        this.thread = threads.newThread(() -> run(attempt, onChange));
        thread.start();
    }

    /** Returns the effective result, null while there is none. */
    @Nullable
    Result result() {
        return result;
    }

    /** Stops the check, including a running command. Returns its thread to join. */
    Thread stop() {
        thread.interrupt();
        return thread;
    }

    private void run(Attempt attempt, Consumer<Result> onChange) {
        long passed = 0;
        long failed = 0;
        try {
            while (true) {
                Result next = attempt.run();
                if (Thread.interrupted()) {
                    return;
                }
                passed = next.status() == CheckStatus.CRITICAL ? 0 : passed + 1;
                failed = next.status() == CheckStatus.CRITICAL ? failed + 1 : 0;
                Result before = result;
                boolean same = before != null && before.status() == next.status();
                if (same || passed >= schedule.successes()
                        || failed >= (before == null ? firstFailures : schedule.failures())) {
                    result = next;
                    if (!same) {
                        onChange.accept(next);
                    }
                }
                Thread.sleep(schedule.interval());
            }
        } catch (InterruptedException e) {
            log.debug("The check {} is no longer run", id);
        }
    }
}
