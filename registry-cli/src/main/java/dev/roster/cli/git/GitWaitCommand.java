package dev.roster.cli.git;

import dev.roster.api.config.ConfigVersion;
import dev.roster.api.config.GitFailure;
import dev.roster.api.config.GitOutcome;
import dev.roster.api.config.GitStatus;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.Waiting;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Follows a commit to the running instances. */
@Command(name = "wait", description = "Fetches, and waits until the running instances have applied a commit, or a later one that contains it.", footer = "%nExample: bin/roster git wait --namespace=production")
final class GitWaitCommand extends ApiCommand {
    @Parameters(paramLabel = "COMMIT", arity = "0..1", description = "A full id, or any name that the current checkout knows. Default: HEAD.")
    private String commit = "HEAD";

    @Option(names = "--min-clients", paramLabel = "NUMBER", description = "How many clients must apply each item. Default: 0, since a file may have none.")
    private int minClients;

    @Mixin
    private final Waiting waiting = new Waiting();

    /** The JSON of this command. */
    record Report(String commit, GitOutcome outcome, @Nullable Object instances) {}

    @Override
    protected Result run(NamespaceApi api) throws InterruptedException, Refused {
        String id = Checkout.commitId(commit);
        AtomicReference<GitOutcome> known = new AtomicReference<>(fetch(api, id));
        return waiting.until(api, () -> {
            GitOutcome before = Objects.requireNonNull(known.get());
            Result result = look(api, id, before);
            if (result.code() != ExitCode.NOT_APPLIED || before.failure() != null || !before.undone().isEmpty()) {
                return result;
            }
            // A later commit may have replaced a version, and then its version counts.
            GitOutcome now = fetch(api, id);
            known.set(now);
            return now.equals(before) ? result : look(api, id, now);
        }, new Report(id, Objects.requireNonNull(known.get()), null));
    }

    private static GitOutcome fetch(NamespaceApi api, String id) {
        return api.ask(api.post("/git/commits/{commit}/fetch", id), GitOutcome.class);
    }

    private Result look(NamespaceApi api, String id, GitOutcome outcome) {
        Report report = new Report(id, outcome, null);
        GitFailure failure = outcome.failure();
        if (!outcome.inBranch()) {
            return Result.of(report, "Commit " + id + " is not among the latest of the branch "
                    + api.ask(api.get("/git"), GitStatus.class).branch() + ", which " + api.namespace()
                    + " follows. Push or merge it first; a squash or a rebase gives it another id.")
                    .with(ExitCode.FAILED);
        }
        if (!outcome.undone().isEmpty()) {
            return Result
                    .of(report,
                            Table.cell("A later commit has undone the change of " + String.join(", ", outcome.undone())
                                    + "."))
                    .with(ExitCode.NOT_APPLIED);
        }
        if (failure != null) {
            return Result.of(report, GitCommand.describe(api, failure))
                    .with(GitCommand.code(failure, ExitCode.NOT_APPLIED));
        }
        if (outcome.versions().isEmpty()) {
            return Result.of(report, "Commit " + id + " changes nothing in " + api.namespace() + ".");
        }
        Result instances = Waiting.observe(api, new Published(outcome.versions().stream()
                .map(one -> Published.Version.of(one.item(), one.version(), one.action())).toList(), null), minClients);
        return Result.of(new Report(id, outcome, instances.data()),
                "Commit " + id + " is published in " + api.namespace() + ".\n" + outcome.versions().stream()
                        .filter(one -> one.action() == ConfigVersion.Action.DELETED)
                        .map(one -> one.item() + ": deleted\n")
                        .collect(Collectors.joining()) + instances.text())
                .with(instances.code());
    }
}
