package dev.roster.server.api.config;

import dev.roster.api.Problem.Violation;
import dev.roster.server.config.ConfigException;
import dev.roster.server.config.ConfigException.FollowsGitException;
import dev.roster.server.config.ConfigException.GitMismatchException;
import dev.roster.server.config.ConfigException.GitUnavailableException;
import dev.roster.server.config.ConfigException.GrayReleaseRunningException;
import dev.roster.server.config.ConfigException.InvalidDocumentException;
import dev.roster.server.config.ConfigException.ItemContendedException;
import dev.roster.server.config.ConfigException.ItemNotFoundException;
import dev.roster.server.config.ConfigException.NotFollowingException;
import dev.roster.server.config.ConfigException.NothingToReviewException;
import dev.roster.server.config.ConfigException.OwnReviewException;
import dev.roster.server.config.ConfigException.ReviewRequiredException;
import dev.roster.server.config.ConfigException.RulesMismatchException;
import dev.roster.server.config.ConfigException.TooManyItemsException;
import dev.roster.server.config.ConfigException.VersionMismatchException;
import dev.roster.server.config.ConfigException.VersionNotFoundException;
import dev.roster.server.config.ConfigException.VersionRequiredException;
import dev.roster.server.config.format.DocumentError;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemMapping;
import dev.roster.server.problem.ProblemReport;
import java.time.Duration;
import org.springframework.stereotype.Component;

/** Maps configuration exceptions to problem responses. */
@Component
final class ConfigProblems implements ProblemMapping<ConfigException> {

    /** The same limit as for any value in a problem document. */
    private static final int MAX_LINE_CHARACTERS = 100;
    private static final Duration GIT_PAUSE = Duration.ofSeconds(10);

    @Override
    public Class<ConfigException> family() {
        return ConfigException.class;
    }

    @Override
    public ProblemReport report(ConfigException exception) {
        return switch (exception) {
            case InvalidDocumentException e -> invalidDocument("", e);
            case ItemNotFoundException e ->
                ProblemReport.of(ProblemKind.CONFIG_NOT_FOUND, "There is no item " + e.item());
            case VersionNotFoundException e -> ProblemReport.of(ProblemKind.VERSION_NOT_FOUND, "Version " + e.version()
                    + " of " + e.item() + " never existed, is no longer kept or records a deletion");
            case ConfigException.HistoryPrunedException e ->
                ProblemReport.of(ProblemKind.VERSION_NOT_FOUND, e.getMessage());
            case ConfigException.UndoConflictException e -> ProblemReport.of(ProblemKind.CONFLICT, e.getMessage());
            case VersionMismatchException e -> mismatch(e);
            case VersionRequiredException e -> ProblemReport
                    .of(ProblemKind.PRECONDITION_REQUIRED,
                            "Name the version of item " + e.item() + " that you have seen")
                    .withViolation("If-Match", null, "the version that you have seen, such as \"" + e.currentVersion()
                            + "\"")
                    .withCurrentVersion(e.currentVersion());
            case ReviewRequiredException e -> ProblemReport.of(ProblemKind.REVIEW_REQUIRED, "Namespace " + e.namespace()
                    + " requires review: put the changes into a change set and have it approved, or say in 'emergency' why"
                    + " they cannot wait, as an admin of the namespace or, to stop or undo a change, while on call");
            case NothingToReviewException e -> ProblemReport.of(ProblemKind.CONFLICT,
                    "Version " + e.version() + " of " + e.item() + " is not waiting for review");
            case OwnReviewException e -> ProblemReport.of(ProblemKind.REVIEW_REQUIRED, "Version " + e.version() + " of "
                    + e.item() + " must be reviewed by a user other than its publisher");
            case GrayReleaseRunningException e -> ProblemReport.of(ProblemKind.GRAY_RELEASE_RUNNING,
                    "A gray release of item " + e.item() + " is in progress: promote or abort it first");
            case RulesMismatchException e -> ProblemReport
                    .of(ProblemKind.VERSION_MISMATCH,
                            "The rules of namespace " + e.namespace() + " have number " + e.currentNumber())
                    .withCurrentVersion(e.currentNumber());
            case FollowsGitException e -> ProblemReport.of(ProblemKind.FOLLOWS_GIT, e.getMessage());
            case NotFollowingException e -> ProblemReport.of(ProblemKind.GIT_SOURCE_NOT_FOUND, e.getMessage());
            case ConfigException.SecretStoreNotFoundException e ->
                ProblemReport.of(ProblemKind.SECRET_STORE_NOT_FOUND, e.getMessage());
            case ConfigException.SecretStoreMismatchException e ->
                ProblemReport.of(ProblemKind.VERSION_MISMATCH, e.getMessage()).withCurrentVersion(e.currentNumber());
            case ConfigException.SecretStoreException e -> ProblemReport.of(ProblemKind.CONFLICT, e.getMessage());
            case GitMismatchException e ->
                ProblemReport.of(ProblemKind.VERSION_MISMATCH, e.getMessage()).withCurrentVersion(e.currentNumber());
            case GitUnavailableException e ->
                ProblemReport.of(ProblemKind.GIT_UNAVAILABLE, e.getMessage()).withRetryAfter(GIT_PAUSE);
            case TooManyItemsException e -> ProblemReport.of(ProblemKind.CONFLICT, "Namespace " + e.namespace()
                    + " has as many items as its quota allows, " + e.max());
            case ConfigException.StaleComparisonException e -> ProblemReport.of(ProblemKind.CONFLICT, e.getMessage())
                    .withViolation("revision", Long.toString(e.seen()), "the revision of a new comparison");
            case ItemContendedException e -> ProblemReport.of(ProblemKind.CONFLICT, "Item " + e.item()
                    + " is being changed concurrently; nothing was changed by this request");
        };
    }

    private static ProblemReport mismatch(VersionMismatchException e) {
        Long current = e.currentVersion();
        return current == null
                ? ProblemReport.of(ProblemKind.VERSION_MISMATCH,
                        "There is no item " + e.item() + "; to create it, send no If-Match")
                : ProblemReport.of(ProblemKind.VERSION_MISMATCH, "Item " + e.item() + " is at version " + current)
                        .withCurrentVersion(current);
    }

    /**
     * Reports an error in a document.
     *
     * @param place prefix of the field name, such as {@code changes[3].}
     */
    static ProblemReport invalidDocument(String place, InvalidDocumentException e) {
        DocumentError flaw = e.flaw();
        return ProblemReport
                .of(ProblemKind.INVALID_DOCUMENT,
                        "Line " + flaw.line() + ", column " + flaw.column() + ": " + flaw.problem())
                .withViolation(
                        new Violation(place + "content", cut(e.line()), flaw.expected(), flaw.line(), flaw.column()));
    }

    private static String cut(String line) {
        return line.length() <= MAX_LINE_CHARACTERS ? line : line.substring(0, MAX_LINE_CHARACTERS - 1) + "…";
    }
}
