package dev.roster.cli.mcp;

import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.connection.NamespaceOptions;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.SequenceInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.function.Function;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Spec;
import tools.jackson.core.JacksonException;

/** Serves one client until it closes the input. Has no type of the SDK, because the help loads every command. */
@Command(name = "mcp", description = "Serves coding assistants over stdio by the Model Context Protocol. They can read, and write drafts.", footer = "%nExample: bin/roster mcp --context=staging")
public final class McpCommand extends NamespaceOptions implements Callable<Integer> {
    private static final int MAX_FIRST_MESSAGE = 1024 * 1024;

    private final Function<Terminal, Map<String, Supplier<Object>>> commands;

    @Spec
    @SuppressWarnings("NullAway.Init")
    private CommandSpec spec;

    /** @param commands creates the commands that the tools run */
    public McpCommand(Function<Terminal, Map<String, Supplier<Object>>> commands) {
        this.commands = commands;
    }

    @Override
    public Integer call() throws IOException, InterruptedException, Refused {
        Terminal terminal = server.terminal();
        ToolRunner runner = new ToolRunner(commands, connectionOptions(), terminal);
        byte[] first = firstLine(terminal.in());
        InputStream in = new SequenceInputStream(new ByteArrayInputStream(first), terminal.in());
        String version = Objects.requireNonNullElse(getClass().getPackage().getImplementationVersion(), "unknown");
        if (opensSession(first)) {
            SessionServer.serve(runner, version, in, terminal.out());
        } else {
            StatelessServer.serve(runner, version, in, terminal.out());
        }
        return 0;
    }

    private List<String> connectionOptions() throws Refused {
        List<String> options = new ArrayList<>();
        for (OptionSpec option : spec.commandLine().getParseResult().matchedOptions()) {
            String value = option.getValue();
            String given = option.longestName() + "=" + value;
            if (option.longestName().endsWith("-file") && !Files.isRegularFile(Path.of(value))) {
                throw new Refused(ExitCode.USAGE,
                        given + " is not a regular file. Give one that can be read for each call.");
            }
            options.add(given);
        }
        return options;
    }

    private static byte[] firstLine(InputStream in) throws IOException {
        ByteArrayOutputStream line = new ByteArrayOutputStream();
        for (int next = in.read(); next >= 0; next = in.read()) {
            line.write(next);
            if (next == '\n' || line.size() == MAX_FIRST_MESSAGE) {
                break;
            }
        }
        return line.toByteArray();
    }

    private static boolean opensSession(byte[] message) {
        try {
            return List.of("initialize", "ping").contains(Json.MAPPER.readTree(message).path("method").asString(""));
        } catch (JacksonException e) {
            // The stateless server responds with a parse error.
            return false;
        }
    }
}
