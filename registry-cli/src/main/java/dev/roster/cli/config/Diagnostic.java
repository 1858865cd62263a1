package dev.roster.cli.config;

import dev.roster.api.Problem;
import dev.roster.api.config.ClientRejection;
import dev.roster.api.config.ConfigCheck;
import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigFinding;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.PropertyState;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.config.SecretAdvice;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.Failures;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.RosterRejectedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A remark on a document, which is printed as compilers do. Line and column are null if it is about the whole. */
public record Diagnostic(String file, @Nullable Integer line, @Nullable Integer column, Severity severity,
        String message) {
    /** The author of what the server does by itself. */
    static final String AUTOMATIC = "(automatic)";
    private static final Pattern FLAG_STATE = Pattern.compile("flags\\.(.+)\\.state");

    public enum Severity {
        ERROR, WARNING, NOTE
    }

    static Diagnostic of(String file, Severity severity, String message) {
        return new Diagnostic(file, null, null, severity, message);
    }

    /**
     * Returns all that the server's check says of documents that are published together.
     *
     * @param allLines whether to warn about the lines that are published already, too
     * @param accepted whether Git sync has accepted them, so that the rules for a publication do not count
     */
    static List<Diagnostic> check(NamespaceApi api, List<Document> together, boolean allLines, boolean accepted) {
        return api.map(together, (batch, one) -> check(batch, one, together, allLines, accepted)).stream()
                .flatMap(List::stream).toList();
    }

    @SuppressWarnings("MixedMutabilityReturnType")
    private static List<Diagnostic> check(NamespaceApi api, Document document, List<Document> together,
            boolean allLines, boolean accepted) {
        String file = document.file();
        ConfigCheck check;
        try {
            check = request(api, document, allLines);
        } catch (RosterRejectedException e) {
            if (e.is("unauthenticated")) {
                throw e;
            }
            if (accepted && e.is("invalid-document")) {
                return List.of();
            }
            Optional<Problem.Violation> place = e.problem().violations().stream().filter(one -> one.line() != null)
                    .findFirst();
            return List.of(new Diagnostic(file, place.map(Problem.Violation::line).orElse(null),
                    place.map(Problem.Violation::column).orElse(null), Severity.ERROR,
                    place.isEmpty()
                            ? Failures.describe(e.problem())
                            : syntaxError(e.problem(), document, Objects.requireNonNull(place.get().line()))));
        }
        List<ClientRejection> rejections = Objects.requireNonNullElse(check.rejections(), List.of());
        List<Diagnostic> all = new ArrayList<>();
        for (ConfigFinding one : check.findings()) {
            boolean error = (!accepted && Objects.requireNonNullElse(one.rejects(), !check.publishable()))
                    || one.kind() == ConfigFinding.Kind.WRONG_TYPE;
            all.add(new Diagnostic(file, one.line(), one.column(), error ? Severity.ERROR : Severity.WARNING,
                    (one.problem().contains(one.path()) ? "" : one.path() + ": ") + one.problem() + "; expected "
                            + one.expected()));
        }
        check.hints().forEach(one -> all.add(new Diagnostic(file, one.line(), one.column(), Severity.WARNING,
                one.problem() + "; expected " + one.expected())));
        check.overrides()
                .forEach(one -> all.add(new Diagnostic(file, one.line(), 1, Severity.WARNING,
                        one.name() + " does not reach " + one.application()
                                + (one.byItem() == null ? "" : ", because " + one.byItem() + " overrides it"))));
        check.forecasts().stream()
                .filter(one -> one.state() != PropertyState.IN_EFFECT && one.state() != PropertyState.UNKNOWN)
                .forEach(one -> all
                        .add(of(file, one.state() == PropertyState.REJECTED ? Severity.ERROR : Severity.WARNING,
                                one.name() + " in " + one.application() + ": "
                                        + Table.cell(one.state()).replace('_', ' ')
                                        + (one.detail() == null ? "" : " (" + one.detail() + ")"))));
        rejections.stream().filter(one -> !isMoved(api, one.missing(), document, together, allLines))
                .forEach(one -> all.add(of(file, Severity.ERROR, describe(one))));
        repeatsAFailure(api, document).ifPresent(all::add);
        if (check.olderWarnings() > 0) {
            all.add(of(file, Severity.NOTE, check.olderWarnings() + " older warning(s) about unchanged lines."
                    + " 'config check --all-lines' lists them."));
        }
        Optional.ofNullable(check.comparison()).ifPresent(comparison -> all.addAll(losses(file, comparison)));
        Optional.ofNullable(check.secrets()).map(SecretAdvice::notice)
                .ifPresent(notice -> all.add(of(file, Severity.NOTE, notice)));
        return all;
    }

    static long count(List<Diagnostic> all, Severity severity) {
        return all.stream().filter(one -> one.severity() == severity).count();
    }

    /** Returns the result of {@code config check}. */
    static Result summary(List<Diagnostic> all, long checked, int changed, boolean strict) {
        long errors = count(all, Severity.ERROR);
        long warnings = count(all, Severity.WARNING);
        return Result.of(all, all.stream().map(one -> one + "\n").collect(Collectors.joining())
                + "%d checked, %d changed, %d errors, %d warnings".formatted(checked, changed, errors, warnings))
                .with(errors > 0 || (strict && warnings > 0) ? ExitCode.FAILED : ExitCode.DONE);
    }

    /** The server checks each document alone, so it does not see a property that another one adds. */
    private static boolean isMoved(NamespaceApi api, @Nullable String property, Document from,
            List<Document> together, boolean allLines) {
        return property != null && together.stream().filter(other -> !other.item().equals(from.item()))
                .flatMap(other -> Stream.ofNullable(request(api, other, allLines).comparison()))
                .flatMap(comparison -> comparison.differences().stream())
                .anyMatch(one -> one.to() != null && letters(one.name()).startsWith(letters(property)));
    }

    private static String letters(String name) {
        return name.toLowerCase(Locale.ROOT).replaceAll("[-_]", "").replace('[', '.') + '.';
    }

    /** Names what an outdated file takes back unnoticed, such as a fix in the console or a kill switch. */
    private static List<Diagnostic> losses(String file, ConfigComparison comparison) {
        List<Diagnostic> all = new ArrayList<>();
        List<String> removed = new ArrayList<>();
        comparison.differences().forEach(one -> {
            Matcher flag = FLAG_STATE.matcher(one.name());
            if (one.to() == null) {
                removed.add(one.name());
            } else if (flag.matches() && one.from() != null && one.from().value().equals("DISABLED")) {
                all.add(of(file, Severity.NOTE, "The file enables the disabled flag " + flag.group(1) + "."));
            }
        });
        if (!removed.isEmpty()) {
            all.add(of(file, Severity.NOTE, "This removes " + String.join(", ", removed) + "."));
        }
        return all;
    }

    private static String syntaxError(Problem problem, Document document, int line) {
        boolean invisible = document.text().lines().limit(line).anyMatch(text -> text.contains("\u00A0"));
        return Failures.detail(problem).replaceFirst("^Line \\d+(, column \\d+)?: ", "")
                + (invisible ? "; this line or an earlier one has a no-break space (U+00A0)" : "");
    }

    /** Roster undoes a change only once, so a job that is retried would bring the outage back for good. */
    private static Optional<Diagnostic> repeatsAFailure(NamespaceApi api, Document document) {
        ConfigItem current = document.current();
        if (current == null || !current.publishedBy().equals(AUTOMATIC) || document.isUnchanged()) {
            return Optional.empty();
        }
        return api.list(api.get("/configs/{item}/versions", document.item()), ConfigVersion.class, NamespaceApi.PAGE)
                .stream()
                .filter(one -> one.version() == current.version() - 1 && one.action() != ConfigVersion.Action.DELETED
                        && document.isTextOf(api, api.version(document.item(), one.version())))
                .findFirst()
                .map(one -> of(document.file(), Severity.ERROR, "This repeats version " + one.version()
                        + ", which Roster undid because requests failed. It would not be undone again; --no-check publishes it anyway."));
    }

    public static String describe(ClientRejection one) {
        return one.missing() != null
                ? one.application() + " needs what this removes from " + one.item() + ". " + one.reason()
                : one.clients() + " running client(s)" + (one.application() == null ? "" : " of " + one.application())
                        + " will reject " + one.item() + ". " + one.reason();
    }

    static ConfigCheck request(NamespaceApi api, Document document) {
        return request(api, document, false);
    }

    private static ConfigCheck request(NamespaceApi api, Document document, boolean allLines) {
        return api.ask(api.withText(api.post("/configs/{item}/check", document.item())).readOnly()
                .query("allLines", allLines)
                .body(new PublishRequest(document.format(), document.text(), null, null)), ConfigCheck.class);
    }

    @Override
    public String toString() {
        return file + (line == null ? "" : ":" + line + ":" + Objects.requireNonNullElse(column, 1)) + ": "
                + Table.cell(severity) + ": " + Table.cell(message);
    }
}
