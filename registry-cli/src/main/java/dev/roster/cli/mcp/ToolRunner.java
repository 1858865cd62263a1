package dev.roster.cli.mcp;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.roster.cli.command.CommandRunner;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.connection.NamespaceApi;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Runs the command of a tool. Each call connects anew, so it uses a renewed token or a new login. */
record ToolRunner(Function<Terminal, Map<String, Supplier<Object>>> commands, List<String> connectionOptions,
        Terminal outer) {
    /** About 10,000 tokens of a model. */
    private static final int MAX_CHARACTERS = 40_000;

    record Output(String text, boolean failed) {}

    Output call(CommandTool tool, @Nullable Map<String, Object> values) {
        List<String> line = new ArrayList<>(List.of(tool.command().split(" ")));
        line.addAll(connectionOptions);
        // A value is joined to its option or follows "--", so it never becomes an option itself.
        List<String> words = new ArrayList<>(List.of("--"));
        String input = "";
        for (CommandTool.Argument argument : tool.arguments()) {
            Object given = values == null ? null : values.get(argument.name());
            String value = Objects.toString(given, "");
            if (given instanceof List<?> several) {
                several.forEach(one -> line.add("--" + argument.name() + "=" + one));
            } else if (!value.isEmpty() || argument.required()) {
                switch (argument.place()) {
                    case OPTION -> line.add("--" + argument.name() + "=" + value);
                    case WORD -> words.add(value);
                    case INPUT -> input = value;
                }
            }
        }
        line.addAll(words);
        return run(line, input);
    }

    private Output run(List<String> line, String input) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        PrintStream out = new PrintStream(printed, true, UTF_8);
        Map<String, String> variables = new HashMap<>(outer.variables());
        variables.put(NamespaceApi.HIDE_SECRETS, "true");
        Terminal terminal = new Terminal(new ByteArrayInputStream(input.getBytes(UTF_8)), out, out, variables,
                false, outer.time());
        Map<String, Supplier<Object>> all = new HashMap<>(commands.apply(terminal));
        all.put(DraftCommand.NAME, DraftCommand::new);
        int code = new CommandRunner("roster", terminal, all, e -> Optional.of("The call failed: " + e.getMessage()))
                .run(line.toArray(String[]::new));
        return new Output(bounded(printed.toString(UTF_8)), code != 0);
    }

    private static String bounded(String text) {
        int length = text.codePointCount(0, text.length());
        return length <= MAX_CHARACTERS
                ? text
                : text.substring(0, text.offsetByCodePoints(0, MAX_CHARACTERS)) + "\n[Truncated: " + MAX_CHARACTERS
                        + " of " + length + " characters. Narrow the request.]";
    }
}
