package dev.roster.cli.config;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.GitCheck;
import dev.roster.api.config.GitFailure;
import dev.roster.api.config.GitRemark;
import dev.roster.api.config.GitStatus;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.config.Diagnostic.Severity;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.git.Checkout;
import dev.roster.cli.git.GitCommand;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Asks the server what the sync would do with a checkout, and checks the changed items against the running applications. */
final class CheckoutCheck {
    private final NamespaceApi api;
    private final GitStatus source;
    private final Checkout checkout;
    /** The followed folder, as it is printed. */
    private final Path folder;

    private CheckoutCheck(NamespaceApi api, GitStatus source, Checkout checkout, Path folder) {
        this.api = api;
        this.source = source;
        this.checkout = checkout;
        this.folder = folder;
    }

    /** Returns one if the namespace follows Git, and the only argument is the followed folder or one above it. */
    static Optional<CheckoutCheck> of(NamespaceApi api, List<String> arguments) throws IOException, Refused {
        Path given = Path.of(arguments.get(0));
        GitStatus source = arguments.size() == 1 && Files.isDirectory(given)
                ? api.find(api.get("/git"), GitStatus.class).orElse(null)
                : null;
        if (source == null) {
            return Optional.empty();
        }
        Checkout checkout = Checkout.of(given);
        Path followed = checkout.resolve(source.folder());
        Path real = given.toRealPath();
        return followed.startsWith(real)
                ? Optional.of(
                        new CheckoutCheck(api, source, checkout, given.resolve(real.relativize(followed)).normalize()))
                : Optional.empty();
    }

    Result run(boolean strict, boolean allLines) throws IOException, InterruptedException, Refused {
        GitCheck verdict = api.ask(api.post("/git/check").readOnly().body(checkout.pack(source.folder())),
                GitCheck.class);
        Map<String, Document> documents = new LinkedHashMap<>();
        api.map(verdict.documents(), (batch, one) -> new Document(file(one.entry()), one.item(), one.format(),
                one.content(), current(batch, one.item()))).forEach(one -> documents.put(one.item(), one));
        if (allLines) {
            api.map(List.copyOf(verdict.items().entrySet()),
                    (batch, one) -> Optional.ofNullable(current(batch, one.getValue()))
                            .map(item -> new Document(file(one.getKey()), item.name(), item.format(), item.content(),
                                    item)))
                    .stream().flatMap(Optional::stream).forEach(one -> documents.putIfAbsent(one.item(), one));
        }
        List<Diagnostic> all = new ArrayList<>(Diagnostic.check(api, List.copyOf(documents.values()), allLines, true));
        for (GitRemark note : verdict.notes()) {
            Diagnostic one = diagnostic(note,
                    allLines || !source.notes().contains(note) ? Severity.WARNING : Severity.NOTE);
            if (one.line() == null || all.stream()
                    .noneMatch(other -> other.file().equals(one.file()) && Objects.equals(other.line(), one.line()))) {
                all.add(one);
            }
        }
        verdict.deleted().forEach(item -> all
                .add(Diagnostic.of(item, Severity.NOTE, "The item is deleted. No running instance uses it.")));
        boolean hasErrors = Diagnostic.count(all, Severity.ERROR) > 0;
        GitFailure failure = verdict.failure();
        if (failure != null) {
            failure.faults().forEach(one -> all.add(diagnostic(one, Severity.ERROR)));
        }
        all.sort(Comparator.comparing(Diagnostic::file));
        if (failure != null) {
            all.add(Diagnostic.of(api.namespace(), failure.faults().isEmpty() ? Severity.ERROR : Severity.NOTE,
                    "After a push, the sync would report \"" + failure.reason() + "\"."));
        }
        Result result = Diagnostic.summary(all, verdict.items().size(),
                verdict.documents().size() + verdict.deleted().size(), strict);
        return failure == null || hasErrors ? result : result.with(GitCommand.code(failure, ExitCode.FAILED));
    }

    private static @Nullable ConfigItem current(NamespaceApi api, String item) {
        return api.find(api.item(item), ConfigItem.class).orElse(null);
    }

    /** A remark about a deletion names an item, and no file. */
    private Diagnostic diagnostic(GitRemark remark, Severity severity) {
        boolean isFile = Files.exists(Path.of(file(remark.file())), LinkOption.NOFOLLOW_LINKS);
        return new Diagnostic(isFile ? file(remark.file()) : remark.file(), remark.line(), remark.column(), severity,
                remark.text());
    }

    private String file(String path) {
        return folder.resolve(path).toString();
    }
}
