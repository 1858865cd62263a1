package dev.roster.cli.git;

import dev.roster.api.config.GitCommit;
import dev.roster.api.config.GitFailure;
import dev.roster.api.config.GitRemark;
import dev.roster.api.config.GitStatus;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** The actions on the repository that a namespace follows. */
@Command(name = "git", description = "Shows the sync with a Git repository, and waits for commits.", footer = "%nExample: bin/roster git status --namespace=production")
public final class GitCommand extends NamespaceOptions implements CommandGroup {
    @Override
    public List<Class<?>> actions() {
        return List.of(Status.class, GitWaitCommand.class, Confirm.class);
    }

    /** Returns the exit code for a commit that is not published completely. */
    public static ExitCode code(GitFailure failure, ExitCode rejected) {
        return switch (failure.cause()) {
            case UNREACHABLE -> ExitCode.FAILED;
            case REFUSED -> rejected;
            case UNCONFIRMED -> ExitCode.IN_REVIEW;
        };
    }

    static String describe(NamespaceApi api, GitFailure failure) {
        List<String> lines = new ArrayList<>();
        GitCommit commit = failure.commit();
        lines.add((commit == null ? "" : "Commit " + commit.id() + " is not published completely. ")
                + Table.cell(failure.reason()));
        failure.faults().forEach(one -> lines.add("  " + describe(one)));
        if (commit != null && failure.cause() == GitFailure.Cause.UNCONFIRMED) {
            lines.add("If that is intended, an admin runs: roster " + api.here("git confirm " + commit.id()));
        }
        return String.join("\n", lines);
    }

    private static String describe(GitRemark remark) {
        return Table.cell(remark.file() + (remark.line() == null ? "" : ":" + remark.line()) + ": " + remark.text());
    }

    private static Result status(NamespaceApi api, GitStatus status) {
        List<String> lines = new ArrayList<>();
        lines.add(api.namespace() + " follows the branch " + status.branch() + " of " + status.url()
                + (status.folder().isEmpty() ? "" : ", folder " + status.folder()));
        GitCommit commit = status.commit();
        lines.add(commit == null
                ? "No commit is published yet."
                : Table.cell("Published: " + commit.id() + " " + commit.subject() + " (" + status.files() + " files)"));
        Optional.ofNullable(status.fetchedAt()).ifPresent(at -> lines.add("Fetched: " + Table.cell(at)));
        Optional.ofNullable(status.publicKey()).ifPresent(key -> lines.add("Deploy key: " + key));
        status.notes().forEach(one -> lines.add("Note: " + describe(one)));
        Stream.ofNullable(status.overrides()).flatMap(List::stream).forEach(one -> lines
                .add(Table.cell("Disabled against the repository: flag " + one.flag() + " of " + one.item())));
        Stream.ofNullable(status.rollouts()).flatMap(List::stream).forEach(one -> lines.add(
                (one.running() ? "Rolling out: " : "Stopped: ") + one.item() + " version " + one.version()));
        GitFailure failure = status.failure();
        if (failure != null) {
            lines.add(describe(api, failure));
        }
        return Result.of(status, String.join("\n", lines))
                .with(failure == null ? ExitCode.DONE : code(failure, ExitCode.NOT_APPLIED));
    }

    @Command(name = "status", description = "Shows the published commit, and fails if the last fetch has not published everything.", footer = "%nExample: bin/roster git status --namespace=production")
    static final class Status extends ApiCommand {
        @Override
        protected Result run(NamespaceApi api) {
            return status(api, api.ask(api.get("/git"), GitStatus.class));
        }
    }

    @Command(name = "confirm", description = "Publishes a commit that waits for an admin.", footer = "%nExample: bin/roster git confirm HEAD --namespace=production")
    static final class Confirm extends ApiCommand {
        @Parameters(paramLabel = "COMMIT", description = "The head of the branch, as 'git status' of Roster shows it.")
        private String commit = "";

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException, Refused {
            return status(api,
                    api.ask(api.post("/git/fetch").query("confirm", Checkout.commitId(commit)), GitStatus.class));
        }
    }
}
