package dev.roster.cli.config;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigChangesRequest;
import dev.roster.api.config.ConfigComparison;
import dev.roster.api.config.ConfigItem;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.config.Diagnostic.Severity;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.Failures;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.ReadBatch.Outcome;
import dev.roster.cli.publish.PublishOptions;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.TextDiff;
import dev.roster.cli.publish.WaitOptions;
import dev.roster.client.RosterRejectedException;
import dev.roster.internal.CipherMask;
import dev.roster.internal.ReferenceSyntax;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The actions of {@code config} that take files. */
final class FileCommands {
    private FileCommands() {}

    @Command(name = "check", description = "Checks files as a publication would, or a checkout as Git sync would, and against the running applications. Changes nothing.", footer = "%nExample: bin/roster config check orders.yaml --namespace=shop")
    static final class Check extends ApiCommand {
        @Parameters(index = "0..*", paramLabel = "FILE", arity = "1..*", description = "Files, folders, projects or zips; - is standard input.")
        private List<String> files = new ArrayList<>();

        @Mixin
        private final DocumentOptions documents = new DocumentOptions();

        @Option(names = "--strict", description = "Fail on warnings too.")
        private boolean strict;

        @Option(names = "--all-lines", description = "Also warn about lines that are published already.")
        private boolean allLines;

        @Override
        protected Result run(NamespaceApi api) throws IOException, InterruptedException, Refused {
            Optional<CheckoutCheck> checkout = CheckoutCheck.of(api, files);
            if (checkout.isPresent()) {
                return checkout.get().run(strict, allLines);
            }
            List<Diagnostic> all = new ArrayList<>();
            List<Document> changed = new ArrayList<>();
            List<Document> read = documents.read(api, files, all);
            long unreadable = Diagnostic.count(all, Severity.ERROR);
            List<Outcome<Optional<List<Diagnostic>>>> outcomes = api.each(read, Check::ofChange);
            for (int at = 0; at < read.size(); at++) {
                Document document = read.get(at);
                try {
                    outcomes.get(at).get().ifPresent(remarks -> {
                        changed.add(document);
                        all.addAll(remarks);
                    });
                } catch (Refused e) {
                    if (e.code() != ExitCode.CONFLICT) {
                        throw e;
                    }
                    all.add(Diagnostic.of(document.file(), Severity.ERROR, String.valueOf(e.getMessage())));
                }
            }
            all.addAll(0, Diagnostic.check(api, read, allLines, false));
            all.sort(Comparator.comparing(Diagnostic::file, DocumentOptions.orderOf(files))
                    .thenComparing(Diagnostic::file));
            if (Diagnostic.count(all, Severity.ERROR) == 0 && !changed.isEmpty()) {
                preview(api, changed).ifPresent(all::add);
            }
            return Diagnostic.summary(all, read.size() + unreadable, changed.size(), strict);
        }

        /** Returns the remarks on replacing the item with a file; empty if the item has its text. */
        private static Optional<List<Diagnostic>> ofChange(NamespaceApi api, Document document) throws Refused {
            if (document.present(api).isPresent()) {
                return Optional.empty();
            }
            String file = document.file();
            List<Diagnostic> all = new ArrayList<>();
            if (document.text().isBlank()) {
                all.add(Diagnostic.of(file, Severity.WARNING, "It is empty, so publishing it needs --allow-empty."));
            }
            document.base(api).ifPresent(base -> {
                OlderCopy copy = new OlderCopy(api, document);
                if (!copy.isUpToDate()) {
                    all.add(Diagnostic.of(file, Severity.WARNING,
                            "It is based on version " + base.version() + ", but " + document.newer() + "."));
                }
                copy.finding().ifPresent(found -> all.add(found.diagnostic(file)));
            });
            return Optional.of(all);
        }

        /** Asks for the decision on the change as a whole: rights, review, Git, quotas and running releases. */
        private static Optional<Diagnostic> preview(NamespaceApi api, List<Document> changed) {
            String names = changed.stream().map(Document::file).collect(Collectors.joining(", "));
            try {
                api.client().api().tell(api.withText(api.post("/config-changes/preview")).readOnly()
                        .body(new ConfigChangesRequest(changes(new PublishOptions(), changed))));
                return Optional.empty();
            } catch (RosterRejectedException e) {
                // The check of a pull request has a reader's token, and may be one of the repository that Roster follows.
                return Optional.of(switch (e.problem().code()) {
                    case "review-required" ->
                        Diagnostic.of(names, Severity.NOTE, "Publishing will open a change set for review.");
                    case "forbidden", "follows-git" -> Diagnostic.of(names, Severity.NOTE,
                            "You cannot publish this yourself: " + Failures.describe(e.problem()));
                    default -> Diagnostic.of(names, Severity.ERROR, Failures.describe(e.problem()));
                });
            }
        }
    }

    @Command(name = "diff", description = "Compares files with their items: by lines, or by masked properties if there are secrets.", footer = "%nExample: bin/roster config diff orders.yaml")
    static final class Diff extends ApiCommand {
        @Parameters(index = "0..*", paramLabel = "FILE", arity = "1..*", description = "Files, folders, projects or zips; - is standard input.")
        private List<String> files = new ArrayList<>();

        @Mixin
        private final DocumentOptions documents = new DocumentOptions();

        @Option(names = "--exit-code", description = "Exit with 3 if anything differs.")
        private boolean exitCode;

        record Difference(String file, String item, long version, List<String> lines) {}

        @Override
        protected Result run(NamespaceApi api) throws IOException, Refused {
            List<Difference> all = api.map(documents.read(api, files), Diff::difference).stream()
                    .flatMap(Optional::stream)
                    .toList();
            return Result.ofDiff(all, "", all.stream().flatMap(one -> one.lines().stream()).toList())
                    .with(exitCode && !all.isEmpty() ? ExitCode.CONFLICT : ExitCode.DONE);
        }

        private static Optional<Difference> difference(NamespaceApi api, Document one) {
            if (!one.isUnchanged()) {
                return Optional.of(new Difference(one.file(), one.item(), one.version(), lines(api, one)));
            }
            return one.rollingOut(api).filter(staged -> !one.isTextOf(api, staged))
                    .map(staged -> new Difference(one.file(), one.item(), staged.version(), lines(staged, one)));
        }

        /** The server compares properties only with the current version, and the file may have secrets in plain text. */
        private static List<String> lines(ConfigItem staged, Document document) {
            String name = document.item() + " (version " + staged.version() + ", in a gray release)";
            boolean hadSecrets = Stream.concat(Stream.of(staged), Stream.ofNullable(document.current()))
                    .anyMatch(version -> TextDiff.hasSecrets(version.content()));
            return document.text().contains("{secret}") || (hadSecrets && !TextDiff.hasSecrets(document.text()))
                    ? List.of("--- " + name, "+++ " + document.file(),
                            "The texts may differ in their secrets, so no lines are shown.")
                    : TextDiff.unified(name, staged.content(), document.file(), document.text());
        }

        /** Fails for an error whose line the server does not quote, such as a misspelled marker before a password. */
        private static void requireShowable(NamespaceApi api, Document document) {
            try {
                Diagnostic.request(api, document);
            } catch (RosterRejectedException e) {
                if (!e.is("invalid-document")
                        || e.problem().violations().stream()
                                .allMatch(one -> one.value() == null || one.value().isEmpty())) {
                    throw e;
                }
            }
        }

        @SuppressWarnings("MixedMutabilityReturnType")
        private static List<String> lines(NamespaceApi api, Document document) {
            String before = document.current() == null ? "" : document.current().content();
            String name = document.item()
                    + (document.current() == null ? " (new)" : " (version " + document.version() + ")");
            // Where a reference is gone, the file may have its value.
            boolean plain = document.mayHavePlainSecrets(api)
                    || ReferenceSyntax.count(document.text()) < ReferenceSyntax.count(before);
            if (!plain && !TextDiff.hasSecrets(before) && !TextDiff.hasSecrets(document.text())) {
                requireShowable(api, document);
                return TextDiff.unified(name, before, document.file(), document.storedText());
            }
            // Only the server can tell where a secret ends, and which plain value is one.
            ConfigComparison comparison = Diagnostic.request(api, document).comparison();
            List<String> lines = new ArrayList<>(List.of("--- " + name, "+++ " + document.file()));
            Optional.ofNullable(comparison).stream().flatMap(found -> found.differences().stream()).forEach(one -> {
                Optional.ofNullable(one.from())
                        .ifPresent(old -> lines.add("-" + Table.cell(one.name() + "=" + old.value())));
                // What was a secret stays one, even if the file has it in plain text or under another name.
                boolean secret = plain || (one.from() == null
                        ? !TextDiff.hasSecrets(document.text())
                        : one.from().value().contains(TextDiff.MASK));
                boolean wasSecret = one.from() != null && one.from().value().equals(TextDiff.MASK);
                Optional.ofNullable(one.to())
                        .map(next -> secret && !next.value().equals(TextDiff.MASK)
                                && !ReferenceSyntax.isReference(next.value()) ? "(not shown)" : next.value())
                        .map(value -> wasSecret && value.equals(TextDiff.MASK) ? value + CipherMask.NEW : value)
                        .ifPresent(value -> lines.add("+" + Table.cell(one.name() + "=" + value)));
            });
            if (lines.stream().anyMatch(CipherMask::hasNew)) {
                lines.add(TextDiff.NEW_SECRET);
            }
            lines.add(comparison != null && comparison.complete()
                    ? "There are secrets, so comments and layout are not compared."
                    : "The texts differ. There are secrets, so not all differences are shown.");
            return lines;
        }
    }

    @Command(name = "publish", description = "Checks files and publishes them atomically. Opens a change set where review is required.", footer = "%nExample: bin/roster config publish orders.yaml --namespace=staging --wait")
    static final class Publish extends ApiCommand {
        @Parameters(index = "0..*", paramLabel = "FILE", arity = "1..*", description = "Files, folders, projects or zips; - is standard input.")
        private List<String> files = new ArrayList<>();

        @Mixin
        private final DocumentOptions documents = new DocumentOptions();

        @Mixin
        private final BaseOptions base = new BaseOptions();

        @Mixin
        private final CheckOption check = new CheckOption();

        @Mixin
        private final PublishOptions publishing = new PublishOptions();

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Option(names = "--allow-empty", description = "Publish a file that is empty.")
        private boolean allowEmpty;

        /** What the history of its item says of a file. */
        private sealed interface Standing {}

        private record Present(Published.Version version) implements Standing {}

        private record Withdrawn(Document document, Published.Version version) implements Standing {}

        private record Changed(Document document, OlderCopy copy) implements Standing {}

        @Override
        protected Result run(NamespaceApi api) throws IOException, InterruptedException, Refused {
            List<Document> all = documents.read(api, files);
            List<Published.Version> versions = new ArrayList<>();
            List<Document> changed = new ArrayList<>();
            for (Outcome<Standing> outcome : api.each(all, this::standing)) {
                Standing standing = outcome.get();
                if (standing instanceof Present present) {
                    versions.add(present.version());
                } else if (standing instanceof Withdrawn withdrawn) {
                    return waiting.reportEarlier(api,
                            EarlierRuns.announce(api, withdrawn.document(), withdrawn.version()));
                } else if (standing instanceof Changed one) {
                    base.check(api, one.document(), one.copy(), all.size() == 1);
                    changed.add(one.document());
                }
            }
            check.requireNoError(api, changed);
            Published made = changed.isEmpty()
                    ? new Published(List.of(), null)
                    : publishing.publish(api, changes(publishing, changed),
                            base.isForced() || changed.stream().allMatch(one -> one.current() == null));
            versions.addAll(made.versions());
            Published published = new Published(versions, made.changeSet());
            Document.remember(api, all, published);
            documents.noteFiles(api, changed);
            return waiting.report(api, published);
        }

        private Standing standing(NamespaceApi api, Document one) throws Refused {
            Optional<Published.Version> present = one.present(api);
            if (present.isPresent()) {
                return new Present(present.get());
            }
            if (one.text().isBlank() && !allowEmpty) {
                throw new Refused(
                        one.file() + " is empty, as after a failed command. If that is intended, add --allow-empty.");
            }
            Optional<Published.Version> withdrawn = check.isSkipped()
                    ? Optional.empty()
                    : EarlierRuns.withdrawn(api, one, base.isForced());
            return withdrawn.isPresent()
                    ? new Withdrawn(one, withdrawn.get())
                    : new Changed(one, new OlderCopy(api, one));
        }
    }

    private static List<ConfigChangeRequest> changes(PublishOptions publishing, List<Document> documents) {
        return documents.stream().map(one -> publishing.change(one.item(), one.version(), one.format(), one.text()))
                .toList();
    }
}
