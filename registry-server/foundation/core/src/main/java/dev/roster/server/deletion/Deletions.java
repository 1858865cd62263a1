package dev.roster.server.deletion;

import dev.roster.api.deletion.Deletion;
import dev.roster.api.deletion.DependentToken;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Token;
import dev.roster.server.security.TokenUses;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/**
 * The rule for destructive actions. A feature describes what it is about to delete as a {@link Deletion}, and calls
 * {@link #require} before it writes. The caller's confirmations travel with the {@link AuditContext}. Thread-safe.
 */
public final class Deletions {
    /** Limit (Security): Time since its last use for which a token makes a deletion wait for a confirmation. */
    static final Duration RECENT_USE = Duration.ofDays(7);

    private final Duration restorableFor;
    private final TokenUses uses;
    private final InstantSource clock;

    public Deletions(Duration restorableFor, TokenUses uses, InstantSource clock) {
        this.restorableFor = restorableFor;
        this.uses = uses;
        this.clock = clock;
    }

    /** Returns how long something deleted can be brought back. */
    public Duration restorableFor() {
        return restorableFor;
    }

    /** Returns until when something that is deleted now can be brought back. */
    public Instant restorableUntil() {
        return clock.instant().plus(restorableFor);
    }

    /** Returns those of some tokens that are valid and were used recently. */
    public List<DependentToken> recentlyUsed(Collection<Token> tokens) {
        Instant now = clock.instant();
        return tokens.stream().filter(token -> token.expiresAt().isAfter(now))
                .flatMap(token -> uses.find(token.id()).filter(use -> use.last().isAfter(now.minus(RECENT_USE)))
                        .map(use -> new DependentToken(token.id().value(), token.callerName(), use.last())).stream())
                .toList();
    }

    /** Describes a step that deletes nothing now, but waits for a confirmation like a deletion. */
    public static Deletion question(String name, String reason) {
        return new Deletion(name, List.of(), List.of(), List.of(), reason, null);
    }

    /** Returns whether a deletion needs a confirmation that this thread's caller has not given. */
    public static boolean waits(Deletion deletion) {
        return deletion.needsConfirmation() && !AuditContext.confirmed().contains(deletion.name());
    }

    /**
     * Lets the deletions of one action pass, and notes the confirmed ones in its audit entry.
     *
     * @throws ProblemException {@code confirmation-required}, with a violation of {@code confirm} for each that waits
     */
    public static void require(Collection<Deletion> deletions) {
        List<Deletion> waiting = deletions.stream().filter(Deletions::waits).toList();
        if (!waiting.isEmpty()) {
            ProblemReport report = ProblemReport.of(ProblemKind.CONFIRMATION_REQUIRED,
                    waiting.stream().map(Deletions::describe).collect(Collectors.joining(". ")));
            for (Deletion one : waiting) {
                report = report.withViolation("confirm", one.name(), one.describeDependents(), null, null);
            }
            throw new ProblemException(report);
        }
        deletions.stream().filter(Deletion::needsConfirmation).forEach(
                one -> AuditContext.note(
                        (one.removes().isEmpty() ? "confirmed " : "confirmed deletion of ") + one.name(),
                        one.describeDependents(), ""));
    }

    private static String describe(Deletion deletion) {
        return (deletion.removes().isEmpty()
                ? "This needs the confirmation " + deletion.name()
                : "Deleting " + deletion.name() + " needs a confirmation that names it") + ", because "
                + deletion.describeDependents();
    }
}
