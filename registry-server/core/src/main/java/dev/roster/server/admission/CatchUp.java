package dev.roster.server.admission;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Rejects reads until this member has caught up once: while it replays its log, it passes through old states. Writes
 * may pass, because the store checks their conditions on commit. Thread-safe.
 */
public final class CatchUp {

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final BooleanSupplier caughtUp;
    private volatile boolean done;

    /** @param caughtUp not called again once it has returned true */
    public CatchUp(BooleanSupplier caughtUp) {
        this.caughtUp = caughtUp;
    }

    /** Throws {@code no-leader}, after which clients ask another member, unless this one has caught up. */
    void require() {
        if (!done) {
            if (!caughtUp.getAsBoolean()) {
                throw new ProblemException(ProblemReport.of(ProblemKind.NO_LEADER,
                        "This member has not caught up since its start. Ask another one, or try again")
                        .withRetryAfter(RETRY));
            }
            done = true;
        }
    }
}
