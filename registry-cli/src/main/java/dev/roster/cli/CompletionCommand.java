package dev.roster.cli;

import dev.roster.cli.command.CommandRunner;
import java.util.concurrent.Callable;
import picocli.AutoComplete;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Prints picocli's completion script for the commands of this program. */
@Command(name = "completion", description = "Prints a script for bash or zsh that completes commands and options.", footer = "%nExample: bin/roster completion")
final class CompletionCommand implements Callable<String> {
    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Override
    public String call() {
        return AutoComplete.bash("roster", CommandRunner.of(command).all().setCommandName("roster"));
    }
}
