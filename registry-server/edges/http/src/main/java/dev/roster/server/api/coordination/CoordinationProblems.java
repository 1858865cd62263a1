package dev.roster.server.api.coordination;

import dev.roster.server.coordination.BarrierException.ArrivalNotFoundException;
import dev.roster.server.coordination.BarrierException.ArrivalTakenException;
import dev.roster.server.coordination.BarrierException.BarrierBrokenException;
import dev.roster.server.coordination.BarrierException.BarrierInUseException;
import dev.roster.server.coordination.BarrierException.BarrierNotFoundException;
import dev.roster.server.coordination.BarrierException.PartiesMismatchException;
import dev.roster.server.coordination.BarrierException.TooManyBarriersException;
import dev.roster.server.coordination.Barriers;
import dev.roster.server.coordination.ClaimWaiters;
import dev.roster.server.coordination.Claims;
import dev.roster.server.coordination.CoordinationException;
import dev.roster.server.coordination.CoordinationException.AlreadyHeldException;
import dev.roster.server.coordination.CoordinationException.ClaimNotFoundException;
import dev.roster.server.coordination.CoordinationException.ClaimTakenException;
import dev.roster.server.coordination.CoordinationException.CoordinationContendedException;
import dev.roster.server.coordination.CoordinationException.CounterMismatchException;
import dev.roster.server.coordination.CoordinationException.CounterOverflowException;
import dev.roster.server.coordination.CoordinationException.ItemNotTakenException;
import dev.roster.server.coordination.CoordinationException.LimitMismatchException;
import dev.roster.server.coordination.CoordinationException.NotHeldException;
import dev.roster.server.coordination.CoordinationException.QueueFullException;
import dev.roster.server.coordination.CoordinationException.SemaphoreNotFoundException;
import dev.roster.server.coordination.CoordinationException.SessionNotFoundException;
import dev.roster.server.coordination.CoordinationException.StillInUseException;
import dev.roster.server.coordination.CoordinationException.TooManyClaimsException;
import dev.roster.server.coordination.CoordinationException.TooManyCountersException;
import dev.roster.server.coordination.CoordinationException.TooManySessionsException;
import dev.roster.server.coordination.CoordinationException.TooManyWaitingException;
import dev.roster.server.coordination.Counters;
import dev.roster.server.coordination.Sessions;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import org.springframework.stereotype.Component;

/** Maps coordination exceptions to problem responses. */
@Component
final class CoordinationProblems implements ProblemMapping<CoordinationException> {
    @Override
    public Class<CoordinationException> family() {
        return CoordinationException.class;
    }

    @Override
    public ProblemReport report(CoordinationException exception) {
        return switch (exception) {
            case SessionNotFoundException e -> ProblemReport.of(ProblemKind.SESSION_NOT_FOUND, "Session " + e.session()
                    + " has ended, or belongs to another user; nothing is held by it any more");
            case TooManySessionsException e -> ProblemReport.of(ProblemKind.CONFLICT, "Namespace " + e.namespace()
                    + " has " + Sessions.MAX_SESSIONS + " sessions, which is the limit");
            case ClaimNotFoundException e ->
                ProblemReport.of(ProblemKind.CLAIM_NOT_FOUND, "There is no claim " + e.claim() + " of " + e.target()
                        + ", or not any more");
            case ClaimTakenException e -> ProblemReport.of(ProblemKind.CONFLICT, "Claim " + e.claim() + " of "
                    + e.target() + " belongs to another session; choose another name for yours");
            case NotHeldException e -> ProblemReport.of(ProblemKind.CONFLICT,
                    "Claim " + e.claim() + " of " + e.target() + " waits in the queue, and does not hold");
            case AlreadyHeldException e ->
                ProblemReport.of(ProblemKind.ALREADY_HELD, "Others hold " + e.target() + ", or wait for it");
            case TooManyClaimsException e -> ProblemReport.of(ProblemKind.TOO_MANY_REQUESTS,
                    "There are " + Claims.MAX_CLAIMS + " claims of " + e.target()
                            + ", which is the limit")
                    .withRetryAfter(e.retryAfter());
            case TooManyWaitingException e -> ProblemReport.of(ProblemKind.OVERLOADED,
                    "This member has reached its limit of waiting requests: " + ClaimWaiters.MAX_WAITING)
                    .withRetryAfter(e.retryAfter());
            case SemaphoreNotFoundException e -> ProblemReport.of(ProblemKind.SEMAPHORE_NOT_FOUND,
                    "The number of permits of " + e.target() + " is not set: set it with limit");
            case LimitMismatchException e ->
                ProblemReport.of(ProblemKind.LIMIT_MISMATCH, "The permits of " + e.target() + " are " + e.limit());
            case StillInUseException e ->
                ProblemReport.of(ProblemKind.CONFLICT, "So many permits of " + e.what() + " are held or waited for");
            case CounterOverflowException e -> ProblemReport.of(ProblemKind.CONFLICT, "The " + e.counter() + " is at "
                    + e.value() + ": the sum does not fit into 64 bits");
            case CounterMismatchException e -> ProblemReport.of(ProblemKind.COUNTER_MISMATCH,
                    "The " + e.counter() + " is at " + e.value());
            case TooManyCountersException e -> ProblemReport.of(ProblemKind.CONFLICT, "Namespace " + e.namespace()
                    + " has " + Counters.MAX_COUNTERS + " counters, which is the limit");
            case QueueFullException e -> ProblemReport.of(ProblemKind.QUEUE_FULL,
                    "The " + e.queue() + " holds " + e.capacity() + " items, which is the limit");
            case ItemNotTakenException e ->
                ProblemReport.of(ProblemKind.CLAIM_NOT_FOUND, "The session does not have item "
                        + e.id() + " of " + e.queue() + ", or not any more");
            case BarrierNotFoundException e ->
                ProblemReport.of(ProblemKind.BARRIER_NOT_FOUND, "There is no " + e.barrier() + ", or not any more");
            case BarrierBrokenException e -> ProblemReport.of(ProblemKind.BARRIER_BROKEN, "The " + e.barrier()
                    + " is broken: a party left before all had arrived");
            case BarrierInUseException e -> ProblemReport.of(ProblemKind.CONFLICT,
                    "The " + e.barrier() + " still has " + e.standing() + " parties that have not left");
            case PartiesMismatchException e ->
                ProblemReport.of(ProblemKind.PARTIES_MISMATCH, "The parties of " + e.barrier() + " are " + e.parties());
            case ArrivalNotFoundException e -> ProblemReport.of(ProblemKind.CLAIM_NOT_FOUND,
                    "There is no arrival " + e.arrival() + " at " + e.barrier() + ", or not any more");
            case ArrivalTakenException e -> ProblemReport.of(ProblemKind.CONFLICT, "Arrival " + e.arrival() + " at "
                    + e.barrier() + " belongs to another session; choose another name for yours");
            case TooManyBarriersException e -> ProblemReport.of(ProblemKind.CONFLICT, "Namespace " + e.namespace()
                    + " has " + Barriers.MAX_BARRIERS + " barriers, which is the limit");
            case CoordinationContendedException e -> ProblemReport.of(ProblemKind.CONFLICT,
                    e.what() + " is being changed concurrently; it was not changed by this request");
        };
    }
}
