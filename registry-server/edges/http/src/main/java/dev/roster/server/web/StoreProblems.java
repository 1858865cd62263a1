package dev.roster.server.web;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.DataVersionUnknownException;
import dev.roster.server.store.StoreException.InvalidCommandException;
import dev.roster.server.store.StoreException.KeyNotFoundException;
import dev.roster.server.store.StoreException.LeaseExistsException;
import dev.roster.server.store.StoreException.LeaseNotFoundException;
import dev.roster.server.store.StoreException.OutcomeUnknownException;
import dev.roster.server.store.StoreException.RevisionAheadException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.StoreException.StateFullException;
import dev.roster.server.store.StoreException.StoreFullException;
import dev.roster.server.store.StoreException.StoreOverloadedException;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Maps the store failures that features pass on to problems. */
@Component
final class StoreProblems implements ProblemMapping<StoreException> {

    /** A replica that runs behind catches up within a heartbeat; an outcome is known after an election. */
    private static final Duration SOON = Duration.ofSeconds(1);

    @Override
    public Class<StoreException> family() {
        return StoreException.class;
    }

    @Override
    public ProblemReport report(StoreException exception) {
        return switch (exception) {
            case InvalidCommandException e ->
                ProblemReport.invalidArgument(e.field(), e.value(), e.expected());
            case RevisionCompactedException e ->
                ProblemReport.of(ProblemKind.REVISION_COMPACTED, "The oldest revision kept is " + e.oldest().value())
                        .withOldestRevision(e.oldest().value());
            case RevisionAheadException e -> ProblemReport
                    .of(ProblemKind.REVISION_AHEAD, "This member has reached revision " + e.current().value())
                    .withCurrentRevision(e.current().value()).withRetryAfter(SOON);
            case DataVersionUnknownException e -> ProblemReport.of(ProblemKind.CONFLICT,
                    "These members run an older release: "
                            + String.join(", ", e.members())
                            + ". Nothing was changed; upgrade them first");
            case KeyNotFoundException e -> ProblemReport.of(ProblemKind.CONFLICT, "The key does not exist");
            case LeaseNotFoundException e -> ProblemReport.of(ProblemKind.CONFLICT, "The lease has ended");
            case LeaseExistsException e -> ProblemReport.of(ProblemKind.CONFLICT, "The lease exists already");
            case StoreOverloadedException e -> ProblemReport
                    .of(ProblemKind.OVERLOADED, "Too many changes are waiting; nothing was changed")
                    .withRetryAfter(e.retryAfter());
            case StoreFullException e -> ProblemReport
                    .of(ProblemKind.DISK_FULL, "The disk of this member is nearly full, and " + e.reason()
                            + ". Nothing was changed. Ask an admin to enlarge the disk or to purge history; see docs/operating/recovery.md")
                    .withRetryAfter(e.retryAfter());
            case StateFullException e -> ProblemReport
                    .of(ProblemKind.STATE_FULL, "The store is full, and " + e.reason()
                            + ". Nothing was changed. Delete data, or ask an admin to purge history or add memory; see docs/operating/recovery.md")
                    .withRetryAfter(e.retryAfter());
            case UpgradeInProgressException e -> ProblemReport.of(ProblemKind.UPGRADE_IN_PROGRESS,
                    "This change needs the data format of the new release. Nothing was changed. Finalize the"
                            + " upgrade, or use a member of the previous release if one is left; see docs/operating/upgrade.md")
                    .withRetryAfter(e.retryAfter());
            case StoreUnavailableException e -> ProblemReport
                    .of(ProblemKind.NO_LEADER, "The members are electing a leader; nothing was changed")
                    .withRetryAfter(e.retryAfter());
            case OutcomeUnknownException e -> ProblemReport
                    .of(ProblemKind.OUTCOME_UNKNOWN, "The request timed out; read again before repeating the change")
                    .withRetryAfter(SOON);
        };
    }
}
