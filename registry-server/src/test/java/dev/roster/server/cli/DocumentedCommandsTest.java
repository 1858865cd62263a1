package dev.roster.server.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import picocli.CommandLine;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.ParameterException;

/** The documents show commands as they are. {@code bin/roster} prints its help from the reference. */
class DocumentedCommandsTest {
    private static final Path PROJECT = Path.of("..").toAbsolutePath().normalize();
    private static final Path REFERENCE = PROJECT.resolve("docs/reference/commands.md");
    private static final Pattern CALL = Pattern.compile("bin/roster ([a-z-]+(?:[ \\n]+[^`#&|\\n]*)?)");
    private static final String QUOTED = "\\$\\([^)]*\\)|\"[^\"]*\"|(?<==)'[^']*'";

    private static final Predicate<String> IS_COMMON_OPTION = Pattern
            .compile("^  (-h, |    )--(ca-file|context|help|password-file|token-file|url|user)[= ]").asPredicate();
    /** What the launcher does by itself to its three members. */
    private static final Predicate<String> LAUNCHERS = Pattern.compile("^\\s*cluster(?!\\s+upgrade)").asPredicate();

    private final PrintStream silent = new PrintStream(new ByteArrayOutputStream(), true, StandardCharsets.UTF_8);
    private final CommandLine commands = commands();

    private CommandLine commands() {
        return new OperatorCommand(silent, silent).commands();
    }

    /** Returns commands that do something or list others, each before those below it. */
    private static Stream<CommandLine> all(CommandLine command) {
        return command.getSubcommands().values().stream().flatMap(below -> Stream.concat(Stream.of(below), all(below)));
    }

    /** Returns what people wrote; the reference is made of the commands. */
    private static List<String> documents() throws IOException {
        List<String> found = new ArrayList<>();
        for (String folder : List.of("docs", "helm", "docker", "config-samples")) {
            try (Stream<Path> files = Files.walk(PROJECT.resolve(folder))) {
                for (Path file : files
                        .filter(path -> path.toString().endsWith(".md") && !path.equals(REFERENCE)).toList()) {
                    found.add(Files.readString(file));
                }
            }
        }
        found.add(Files.readString(PROJECT.resolve("README.md")));
        found.add(Files.readString(PROJECT.resolve("CHANGELOG.md")));
        return found;
    }

    @Test
    void documentsCallCommandsAsTheyAre() throws IOException {
        List<String> calls = documents().stream().flatMap(text -> CALL.matcher(text).results())
                .map(call -> call.group(1).replaceAll(QUOTED, "x").strip()).filter(LAUNCHERS.negate())
                .filter(call -> commands.getSubcommands().containsKey(call.split("\\s+")[0])).toList();

        assertThat(calls).hasSizeGreaterThan(20).allSatisfy(call -> {
            try {
                commands().parseArgs(call.split("\\s+"));
            } catch (MissingParameterException e) {
                // A text may name a command without all that it wants.
                assertThat(e.getCommandLine().getUnmatchedArguments()).isEmpty();
            }
        });
    }

    @Test
    void referenceSaysWhatHelpSays() throws IOException {
        String text = Files.readString(REFERENCE);
        List<String> common = commands.getSubcommands().get("config").getUsageMessage().lines()
                .filter(IS_COMMON_OPTION).toList();
        String listed = all(commands)
                .map(command -> "\n## " + command.getCommandSpec().qualifiedName().substring(11) + "\n\n"
                        + block(abbreviate(command.getUsageMessage().strip().lines().toList(), common)))
                .collect(Collectors.joining());
        String updated = text.substring(0, text.indexOf("```text")) + block(common) + listed;
        if (Boolean.getBoolean("roster.docs.write")) {
            Files.writeString(REFERENCE, updated);
        }

        assertThat(Files.readString(REFERENCE))
                .as("%s; -Droster.docs.write=true updates it", PROJECT.relativize(REFERENCE)).isEqualTo(updated);
    }

    /** Puts one line in place of the common options, behind the command's own, if the command has them all. */
    private static List<String> abbreviate(List<String> help, List<String> common) {
        if (!help.containsAll(common)) {
            return help;
        }
        List<String> lines = new ArrayList<>(help);
        int end = lines.indexOf(common.getLast());
        while (lines.get(end).startsWith(" ")) {
            end++;
        }
        lines.add(end, "      [common options]");
        lines.removeAll(common);
        return lines;
    }

    private static String block(List<String> lines) {
        return "```text\n" + String.join("\n", lines) + "\n```\n";
    }

    @Test
    void everyCommandHasAnExampleThatItTakes() {
        assertThat(all(commands)).allSatisfy(command -> {
            String help = command.getUsageMessage();
            assertThat(help).contains("Example: bin/roster " + command.getCommandSpec().qualifiedName().substring(11));
            String example = help.substring(help.indexOf("Example: bin/roster ") + 20).strip();
            assertThat(parses(example)).as(example).isTrue();
        });
    }

    private boolean parses(String call) {
        try {
            return commands().parseArgs(call.replaceAll(QUOTED, "x").split(" ")) != null;
        } catch (ParameterException e) {
            return false;
        }
    }
}
