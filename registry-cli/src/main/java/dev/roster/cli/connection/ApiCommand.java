package dev.roster.cli.connection;

import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Terminal;
import dev.roster.client.RosterException;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** A command that works in a namespace, and prints its result as text or JSON. */
public abstract class ApiCommand implements Callable<Integer> {
    private enum Output {
        TEXT, JSON
    }

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec command;

    @Option(names = {"-o",
            "--output"}, paramLabel = "text|json", description = "The form of the output. Default: text.")
    private Output output = Output.TEXT;

    protected abstract Result run(NamespaceApi api) throws IOException, InterruptedException, Refused;

    /** Returns the options of the command's group. */
    protected NamespaceOptions options() {
        return (NamespaceOptions) command.parent().userObject();
    }

    @Override
    public final Integer call() throws IOException, InterruptedException, Refused {
        if (command.commandLine().getParseResult().originalArgs().stream().anyMatch(one -> one.contains("\uFFFD"))) {
            throw new Refused(ExitCode.USAGE,
                    "An argument has characters that this locale cannot pass on. Set LC_ALL=C.UTF-8.");
        }
        options().server.attach(command);
        try {
            Result result = run(options().open());
            print(result);
            return result.code().number();
        } catch (RosterException e) {
            throw Failures.withOptions(options().server.failure(e), command.optionsMap().keySet());
        }
    }

    /** Prints a result; as JSON in one line, so that a command can print a stream of them. */
    protected final void print(Result result) throws Refused {
        Terminal terminal = options().server.terminal();
        if (output == Output.JSON) {
            terminal.out().println(Json.MAPPER.writeValueAsString(result.data()));
            if (result.code() != ExitCode.DONE) {
                // The log of a pipeline has the cause, even if the output goes to a parser.
                result.text().lines().forEach(terminal.err()::println);
            }
        } else {
            result.text().lines().forEach(terminal.out()::println);
            result.more().accept(terminal);
        }
        if (terminal.hasFailed()) {
            throw new Refused("The output could not be written.");
        }
    }
}
