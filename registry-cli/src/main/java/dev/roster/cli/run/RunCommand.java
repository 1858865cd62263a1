package dev.roster.cli.run;

import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.Failures;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.client.RosterException;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** Starts a program with its configuration. Its own failures have the exit codes of {@code env}. */
@Command(name = "run", exitCodeOnInvalidInput = RunCommand.FAILED, description = "Runs a program with its configuration as environment variables, and can keep it registered.", footer = "%nExample: bin/roster run --application=orders --env='DB_*' -- ./orders")
public final class RunCommand extends NamespaceOptions implements Callable<Integer> {
    static final int FAILED = 125;
    private static final int NOT_EXECUTABLE = 126;
    private static final int NOT_FOUND = 127;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    @Option(names = "--application", required = true, paramLabel = "NAME", description = "The name of its configuration and service. Required.")
    private String application = "";

    @Option(names = "--profiles", paramLabel = "A,B", description = "Its profiles.")
    private @Nullable String profiles;

    @Option(names = "--env", split = ",", paramLabel = "NAME", description = "The variables to set: names such as DB_URL, or prefixes such as DB_*.")
    private List<String> names = new ArrayList<>();

    @Option(names = "--register", paramLabel = "HOST:PORT", description = "Keep an instance registered. It is up once this address accepts connections.")
    private @Nullable String address;

    @Parameters(index = "0..*", arity = "1..*", paramLabel = "COMMAND", description = "The program and its arguments, after --.")
    private List<String> command = new ArrayList<>();

    @Override
    public Integer call() throws InterruptedException {
        try {
            checkArguments();
            return run(new VariableSelection(names));
        } catch (Refused e) {
            return fail(FAILED, String.valueOf(e.getMessage()));
        } catch (IOException e) {
            return fail(FAILED, "The credentials cannot be read: " + e.getMessage() + ".");
        }
    }

    private void checkArguments() throws Refused {
        List<String> given = spec.commandLine().getParseResult().originalArgs();
        if (!given.subList(given.indexOf("--") + 1, given.size()).equals(command)) {
            throw new Refused("Write -- before the program, and quote prefixes: --env='DB_*' -- ./orders.");
        }
        if (given.stream().anyMatch(one -> one.contains("\uFFFD"))) {
            throw new Refused("An argument has characters that this locale cannot pass on. Set LC_ALL=C.UTF-8.");
        }
        if (names.isEmpty() && address == null) {
            throw new Refused("List the variables to set, as in --env='PORT,DB_*', or give --register=HOST:PORT.");
        }
    }

    private int run(VariableSelection selection) throws IOException, InterruptedException, Refused {
        try {
            NamespaceApi api = open();
            Map<String, String> values = names.isEmpty()
                    ? Map.of()
                    : selection.read(api, application, profiles);
            try (Signals signals = new Signals();
                    ProgramInstance instance = address == null
                            ? null
                            : new ProgramInstance(api, application, address)) {
                Process child;
                try {
                    child = ProgramStart.start(command, values);
                } catch (IOException e) {
                    // Java has the errno only in its message.
                    String cause = String.valueOf(Failures.rootCause(e).getMessage()).strip();
                    return fail(cause.matches(".*error(=|: )2\\b.*") ? NOT_FOUND : NOT_EXECUTABLE,
                            "Cannot run '" + command.get(0) + "': " + cause + ".");
                }
                return new ChildProcess(child, api.terminal()).supervise(signals, instance);
            }
        } catch (RosterException e) {
            throw server.failure(e);
        }
    }

    private int fail(int code, String message) {
        server.terminal().err().println("roster: " + message);
        return code;
    }
}
