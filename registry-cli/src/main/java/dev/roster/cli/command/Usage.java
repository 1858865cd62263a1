package dev.roster.cli.command;

import dev.roster.internal.NearestName;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.Callable;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** The texts of {@code --help} and of usage errors. */
final class Usage extends Help {
    Usage(CommandSpec command, ColorScheme colors) {
        super(command, colors);
    }

    /** Positional arguments, then options. {@code bin/roster help} lists it. */
    @Override
    public String synopsis(int headingLength) {
        CommandSpec command = commandSpec();
        String words = command.subcommands().isEmpty()
                ? command.positionalParameters().stream()
                        .map(word -> word.paramLabel() + (word.isMultiValue() ? "…" : ""))
                        .collect(Collectors.joining(" "))
                : String.join("|", command.subcommands().keySet());
        boolean needed = command.subcommands().isEmpty()
                ? command.positionalParameters().stream().noneMatch(word -> word.arity().min() == 0)
                : !(command.userObject() instanceof Callable);
        return command.qualifiedName() + (words.isEmpty() ? "" : needed ? " " + words : " [" + words + "]")
                + " [--option=value …]" + System.lineSeparator();
    }

    @Override
    public String footer(Object... params) {
        return super.footer(params).replace("bin/roster ", commandSpec().root().name() + " ");
    }

    static String error(ParameterException e) {
        CommandSpec command = e.getCommandLine().getCommandSpec();
        String name = command.qualifiedName().substring(command.root().name().length()).strip();
        return name + " " + why(e, command) + "; its options are "
                + command.options().stream().filter(option -> !option.hidden() && !option.usageHelp())
                        .map(option -> option.longestName() + "=…").toList();
    }

    private static String why(ParameterException e, CommandSpec command) {
        List<String> unknown = e.getCommandLine().getUnmatchedArguments();
        if (!unknown.isEmpty() && unknown.get(0).startsWith("-")) {
            return "does not know '" + unknown.get(0) + "'" + nearest(e.getCommandLine(), unknown.get(0));
        }
        if (e instanceof MissingParameterException missing && !missing.getMissing().isEmpty()
                && missing.getMissing().get(0) instanceof OptionSpec option) {
            return "needs a value for " + option.longestName();
        }
        if (e.getArgSpec() instanceof OptionSpec) {
            return "has an " + String.valueOf(e.getMessage()).replaceFirst("^I", "i");
        }
        return "wants " + wanted(command) + (unknown.isEmpty() ? "" : nearest(e.getCommandLine(), unknown.get(0)));
    }

    private static String wanted(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return (command.userObject() instanceof Callable ? "nothing, or one of " : "one of ")
                    + command.subcommands().keySet();
        }
        if (command.positionalParameters().size() > 1) {
            return command.positionalParameters().stream().map(ArgSpec::paramLabel).collect(Collectors.joining(" "));
        }
        return command.positionalParameters().isEmpty()
                ? "nothing but its options"
                : "one " + command.positionalParameters().get(0).paramLabel().toLowerCase(Locale.ROOT).replace("|",
                        " or ");
    }

    /** Returns a "did you mean" suggestion, if there is one. */
    static String nearest(CommandLine command, String unknown) {
        String name = unknown.replaceFirst("=(?s:.*)", "");
        // Picocli compares pairs of letters, which makes 'improt' closer to 'promote' than to 'import'.
        return NearestName.among(command.getSubcommands().keySet(), name)
                .or(() -> new UnmatchedArgumentException(command, List.of(name)).getSuggestions().stream().findFirst())
                .map(known -> " (did you mean '" + known + "'?)").orElse("");
    }

}
