package dev.roster.server.admission;

import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import java.time.Duration;
import java.util.function.BooleanSupplier;

/**
 * Rejects reads until this member has caught up once: while it replays its log, it passes through old states. Writes
 * may pass, because the store checks their conditions on commit. Rejects both while the member has stepped aside. Thread-safe.
 */
public final class CatchUp {

    private static final Duration RETRY = Duration.ofSeconds(1);

    private final BooleanSupplier caughtUp;
    private final BooleanSupplier aside;
    private volatile boolean done;

    /**
     * @param caughtUp not called again once it has returned true
     * @param aside whether the member sends its clients to the others
     */
    public CatchUp(BooleanSupplier caughtUp, BooleanSupplier aside) {
        this.aside = aside;
        this.caughtUp = caughtUp;
    }

    /** Throws {@code no-leader}, after which clients ask another member, unless this one may serve the call. */
    void require(Call.Kind kind) {
        if (kind != Call.Kind.STATUS) {
            requireServing();
        }
        if (kind == Call.Kind.READ && !isReached()) {
            throw new ProblemException(ProblemReport
                    .of(ProblemKind.NO_LEADER,
                            "This member has not caught up since its start. Ask another one, or try again")
                    .withRetryAfter(RETRY));
        }
    }

    /** Returns whether this member has had the cluster's data once. Jobs wait for that, so that none acts on an old or empty store. */
    public boolean isReached() {
        if (!done && caughtUp.getAsBoolean()) {
            done = true;
        }
        return done;
    }

    /** Throws {@code no-leader} while this member has stepped aside. For an edge that bypasses the pipeline. */
    public void requireServing() {
        if (aside.getAsBoolean()) {
            throw new ProblemException(ProblemReport
                    .of(ProblemKind.NO_LEADER, "This member is blocked, cut off or has diverged. Ask another one")
                    .withRetryAfter(RETRY)
                    // Behind a load balancer, only a new connection reaches another member.
                    .withHeader("Connection", "close"));
        }
    }
}
