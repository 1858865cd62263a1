package dev.roster.cli.connection;

import dev.roster.api.Problem;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.client.RosterException;
import dev.roster.client.RosterOutcomeUnknownException;
import dev.roster.client.RosterRejectedException;
import java.io.IOException;
import java.net.ConnectException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import javax.net.ssl.SSLHandshakeException;

/** Turns failed requests into sentences. */
public final class Failures {
    /** The code {@code follows-git} also stands for edits that are never possible. */
    private static final Pattern NEWER_COMMIT = Pattern
            .compile("commit \\w+ is not published|has changes that are held back");
    /** The options that fill the fields of requests. */
    private static final Map<String, String> OPTIONS = Map.of("bake", "--interval", "percentage", "--steps", "steps",
            "--steps", "comment", "--comment", "emergency", "--emergency", "toVersion", "--to");
    private static final Pattern ISO_DURATION = Pattern.compile("\\bP(T\\d+[SMH]|\\d+D)\\b");

    /** Where a request's credentials are from, which decides the advice. */
    enum TokenSource {
        GIVEN, LOGIN, PROVIDER
    }

    private Failures() {}

    /** Names a command's options in a failure, instead of the fields that they fill. */
    static Refused withOptions(Refused failure, Set<String> options) {
        String message = String.valueOf(failure.getMessage());
        for (Problem.Violation one : failure.problem().map(Problem::violations).orElse(List.of())) {
            // Some routes take the reason for an emergency as their comment.
            String option = one.expected().startsWith("why this cannot wait")
                    ? "--emergency"
                    : OPTIONS.get(one.field().substring(one.field().lastIndexOf('.') + 1));
            if (option != null && one.line() == null && options.contains(option)) {
                message = ISO_DURATION.matcher(message.replace(one.field() + ":", option + ":"))
                        .replaceAll(found -> found.group().replaceFirst("PT?", "").toLowerCase(Locale.ROOT));
            }
        }
        return new Refused(failure.code(), message, failure.problem().orElse(null));
    }

    /** Describes a failure of a request to some servers. */
    static Refused of(RosterException e, String servers, TokenSource source) {
        if (e instanceof RosterRejectedException rejected) {
            return new Refused(isConflict(rejected.problem()) ? ExitCode.CONFLICT : ExitCode.FAILED,
                    describe(rejected.problem(), source), rejected.problem());
        }
        Throwable cause = e.getCause();
        if (cause instanceof SSLHandshakeException) {
            return new Refused(
                    servers + " has no certificate that is trusted for this name: " + rootCause(e).getMessage()
                            + ". Call it by a name in its certificate with --url=…, and name the file with its"
                            + " CA certificate, or its own if it is self-signed: --ca-file=….");
        }
        String unknown = e instanceof RosterOutcomeUnknownException
                ? " The change may have been made: check before you repeat it."
                : "";
        if (rootCause(e) instanceof ProviderFailure failure) {
            return new Refused(failure.getMessage() + unknown);
        }
        if (cause instanceof ConnectException || cause instanceof HttpConnectTimeoutException) {
            return new Refused("No server responds at " + servers
                    + ". Start it, or give the address of another with --url=…." + unknown);
        }
        if (cause instanceof IOException && !(cause instanceof HttpTimeoutException)) {
            return new Refused(servers + " did not respond like a Roster server: " + cause.getMessage()
                    + ". With TLS the address in --url=… begins with https, without with http." + unknown);
        }
        return new Refused(sentence("The request failed: " + e.getMessage()) + unknown);
    }

    private static boolean isConflict(Problem problem) {
        return problem.status() == 412 || problem.status() == 428 || "confirmation-required".equals(problem.code())
                || "gray-release-running".equals(problem.code())
                || ("follows-git".equals(problem.code()) && NEWER_COMMIT.matcher(problem.detail()).find());
    }

    static String describe(Problem problem, TokenSource source) {
        if (isBlocked(problem)) {
            return describe(problem);
        }
        return describe(problem) + switch (String.valueOf(problem.code())) {
            case "unauthenticated" ->
                source != TokenSource.GIVEN ? " Sign in again with 'roster login'." : " Check the credentials.";
            case "forbidden" -> source == TokenSource.LOGIN ? loginHint(problem) : "";
            case "not-found" -> problem.detail().contains("available paths")
                    ? " The server may be too old for this command: use its console or API."
                    : "";
            default -> "";
        };
    }

    /** Returns whether the identity provider has denied a new token, so that waiting does not help. */
    static boolean isEndedLogin(RosterException e) {
        return rootCause(e) instanceof ProviderFailure failure && failure.isRejection();
    }

    static boolean isBlocked(Problem problem) {
        return problem.status() == 401 && problem.detail().contains("is blocked");
    }

    private static String loginHint(Problem denial) {
        return " If that was granted after your 'roster login', sign in again."
                + (denial.detail().contains("secrets") ? " An admin can use 'login --secrets'." : "");
    }

    /** Describes a server's problem, with the violations that its detail does not name. */
    public static String describe(Problem problem) {
        if ("confirmation-required".equals(problem.code())) {
            return problem.detail() + ".\nNothing was changed. To go ahead, add"
                    + problem.violations().stream().map(one -> " --confirm=" + one.value())
                            .collect(Collectors.joining());
        }
        StringBuilder text = new StringBuilder(sentence(detail(problem)));
        problem.violations().stream()
                .filter(one -> problem.detail().contains(one.expected()) && showsValue(one) && one.value() != null
                        && !problem.detail().contains(one.value()))
                .forEach(one -> text.append(" Found: ").append(Table.cell(one.value())));
        problem.violations().stream().filter(one -> !problem.detail().contains(one.expected()))
                .forEach(one -> text.append("\n  ").append(one.field())
                        .append(one.line() == null ? "" : ":" + one.line())
                        .append(one.value() != null && showsValue(one) ? ": " + one.value() : "").append(": expected ")
                        .append(one.expected()));
        return text + ("unexpected-answer".equals(problem.code())
                ? " This answer is not from Roster's API: check --url, and whether it begins with https."
                : "");
    }

    /** Returns the detail without the name of a YAML alias, which may be a password that begins with an asterisk. */
    public static String detail(Problem problem) {
        return problem.detail().replaceFirst("(undefined alias) \\S+", "$1 (quote a value that begins with *)");
    }

    /** A document's line may hold a secret without a marker, and its number is enough to find it. */
    private static boolean showsValue(Problem.Violation violation) {
        return violation.line() == null;
    }

    private static String sentence(String text) {
        return text.endsWith(".") || text.endsWith("?") ? text : text + ".";
    }

    public static Throwable rootCause(Throwable failure) {
        Throwable cause = failure.getCause();
        return cause == null ? failure : rootCause(cause);
    }
}
