package dev.roster.server.web;

import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AccessException.ConsoleSessionNotFoundException;
import dev.roster.server.security.AccessException;
import dev.roster.server.security.AccessException.AccessConflictException;
import dev.roster.server.security.AccessException.ApplicationNotFoundException;
import dev.roster.server.security.AccessException.ForbiddenException;
import dev.roster.server.security.AccessException.GroupNotFoundException;
import dev.roster.server.security.AccessException.HolderNotFoundException;
import dev.roster.server.security.AccessException.LastAdminException;
import dev.roster.server.security.AccessException.ProviderAwayException;
import dev.roster.server.security.AccessException.TokenNotFoundException;
import dev.roster.server.security.AccessException.TooManyAttemptsException;
import dev.roster.server.security.AccessException.UnauthenticatedException;
import dev.roster.server.security.AccessException.UndecidedException;
import dev.roster.server.security.AccessException.UserNotFoundException;
import org.springframework.stereotype.Component;

/** Maps failures of authentication and authorization to problems. */
@Component
final class AccessProblems implements ProblemMapping<AccessException> {
    @Override
    public Class<AccessException> family() {
        return AccessException.class;
    }

    @Override
    public ProblemReport report(AccessException exception) {
        return switch (exception) {
            case UnauthenticatedException e -> ProblemReport.of(ProblemKind.UNAUTHENTICATED, e.getMessage());
            case UndecidedException e -> ProblemReport
                    .of(e.isBusy() ? ProblemKind.OVERLOADED : ProblemKind.NO_LEADER, e.getMessage())
                    .withRetryAfter(e.retryAfter());
            case ProviderAwayException e ->
                ProblemReport.of(ProblemKind.PROVIDER_AWAY, e.getMessage()).withRetryAfter(e.retryAfter());
            case ForbiddenException e -> ProblemReport.of(ProblemKind.FORBIDDEN, e.getMessage());
            case TooManyAttemptsException e ->
                ProblemReport.of(ProblemKind.TOO_MANY_REQUESTS, e.getMessage()).withRetryAfter(e.retryAfter());
            case UserNotFoundException e -> ProblemReport.of(ProblemKind.USER_NOT_FOUND, e.getMessage());
            case TokenNotFoundException e -> ProblemReport.of(ProblemKind.TOKEN_NOT_FOUND, e.getMessage());
            case ConsoleSessionNotFoundException e -> ProblemReport.of(ProblemKind.SESSION_NOT_FOUND, e.getMessage());
            case ApplicationNotFoundException e -> ProblemReport.of(ProblemKind.HOLDER_NOT_FOUND, e.getMessage());
            case GroupNotFoundException e -> ProblemReport.of(ProblemKind.HOLDER_NOT_FOUND, e.getMessage());
            case HolderNotFoundException e -> ProblemReport.of(ProblemKind.HOLDER_NOT_FOUND, e.getMessage());
            case LastAdminException e -> ProblemReport.of(ProblemKind.CONFLICT, e.getMessage());
            case AccessConflictException e -> ProblemReport.of(ProblemKind.CONFLICT, e.getMessage());
        };
    }
}
