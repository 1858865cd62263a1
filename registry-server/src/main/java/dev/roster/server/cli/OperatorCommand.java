package dev.roster.server.cli;

import dev.roster.api.Problem;
import dev.roster.server.argument.NearestName;
import dev.roster.server.backup.BackupFile.UnusableBackupException;
import java.io.IOException;
import java.io.PrintStream;
import java.io.PrintWriter;
import java.nio.file.AccessDeniedException;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.springframework.core.convert.ConversionFailedException;
import org.springframework.core.convert.support.DefaultConversionService;
import org.springframework.core.env.Environment;
import org.springframework.util.StringUtils;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Help;
import picocli.CommandLine.MissingParameterException;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.RunLast;
import picocli.CommandLine.ScopeType;
import picocli.CommandLine.TypeConversionException;
import picocli.CommandLine.UnmatchedArgumentException;
import tools.jackson.core.JacksonException;

/**
 * The command line of the server's jar, for {@code bin/roster} and for machines without it. Each command is a class
 * that returns its output; {@code --help} lists its options, as {@code docs/reference/commands.md} does for all.
 *
 * <p>Exit code 0 on success, 1 on failure, 2 on a usage error; the cause and the fix go to standard error.
 */
@Command(name = "bin/roster")
public final class OperatorCommand {
    private static final int WIDTH = 120;
    private static final List<String> HELP = List.of("help", "--help", "-h");
    private static final List<String> VERSION = List.of("version", "--version");

    private final PrintStream out;
    private final PrintStream err;
    private final Consumer<Environment> startCheck;

    @Option(names = {"-h", "--help"}, usageHelp = true, scope = ScopeType.INHERIT, description = "Say this.")
    boolean help;

    /** A failure of a command, with what to do about it. */
    static final class Refused extends Exception {
        private static final long serialVersionUID = 1L;

        private final String response;

        Refused(String message) {
            this(message, "");
        }

        Refused(String message, String response) {
            super(message);
            this.response = response;
        }

        /** Returns the problem with which a server rejected the request, if that is the cause. */
        Optional<Problem> problem() {
            try {
                return Optional.ofNullable(AccessCommand.JSON.readValue(response, Problem.class))
                        .filter(one -> one.detail() != null);
            } catch (JacksonException e) {
                return Optional.empty();
            }
        }
    }

    public OperatorCommand(PrintStream out, PrintStream err) {
        this(out, err, _ -> {});
    }

    /**
     * @param startCheck the server's startup validation of settings, which {@code doctor} repeats
     */
    public OperatorCommand(PrintStream out, PrintStream err, Consumer<Environment> startCheck) {
        this.out = out;
        this.err = err;
        this.startCheck = startCheck;
    }

    /** Tells whether these arguments name or misspell a command, or ask for help, and are not settings of the server. */
    public static boolean isNamedBy(String[] args) {
        if (args.length == 0) {
            return false;
        }
        // Settings are recognized by their first character, so that a starting server does not load picocli.
        return HELP.contains(args[0]) || VERSION.contains(args[0]) || (!args[0].startsWith("-") && NearestName
                .among(new OperatorCommand(System.out, System.err).commands().getSubcommands().keySet(), args[0])
                .isPresent());
    }

    /** Runs the command; returns the exit code. */
    public int run(String[] args) {
        CommandLine commands = commands();
        String first = args.length == 0 ? "help" : args[0];
        if (VERSION.contains(first)) {
            out.println("Roster " + getClass().getPackage().getImplementationVersion() + ", Java " + Runtime.version());
            return 0;
        }
        if (HELP.contains(first)) {
            out.println(
                    "Without a command, this starts a member; its options look like --name=value. 'agent' starts the agent.");
            out.print(commands.getHelp().commandList());
            out.println("'COMMAND --help' lists the options of a command.");
            return 0;
        }
        if (!commands.getSubcommands().containsKey(first)) {
            err.println("roster: unknown command '" + first + "'" + nearest(commands, first)
                    + "; 'help' lists the commands");
            return 2;
        }
        return commands.execute(wordFirst(args));
    }

    /** Returns all commands, ready to read arguments. */
    CommandLine commands() {
        SecureRandom random = new SecureRandom();
        ConfigCommand config = new ConfigCommand();
        return new CommandLine(this).addSubcommand(new BackupCommand()).addSubcommand(new RestoreCommand())
                .addSubcommand(new BackupsCommand())
                .addSubcommand(new DoctorCommand(random, startCheck))
                .addSubcommand(new ForceNewClusterCommand()).addSubcommand(new MembersCommand())
                .addSubcommand(new ClusterCommand(out))
                .addSubcommand(new CommandLine(config).addSubcommand(new ConfigExportCommand(config))
                        .addSubcommand(new ConfigImportCommand(config, err))
                        .addSubcommand(new ConfigOrderCommand(config)).addSubcommand(new ConfigPromoteCommand(config))
                        .addSubcommand(new ConfigSpecificCommand(config))
                        .addSubcommand(new ConfigRetentionCommand(config))
                        .addSubcommand(new ConfigPurgeCommand(config)))
                .addSubcommand(new JoinTokenCommand(random)).addSubcommand(new MasterKeyCommand(random))
                .addSubcommand(new SecretsCommand()).addSubcommand(new AuditCommand())
                .addSubcommand(new AccessCommand()).addSubcommand(new AppCommand())
                .addSubcommand(new ApplyCommand(err)).addSubcommand(new ExportCommand(out))
                .addSubcommand(new TakeOverCommand(out)).addSubcommand(new RenderCommand(out))
                .addSubcommand(new ShrinkCommand(out)).addSubcommand(new ReadyCommand())
                .addSubcommand(new AdminPasswordCommand())
                // Take arguments literally: the last one wins, '@' is not expanded, values may look like options.
                .setAllowOptionsAsOptionParameters(true).setAllowSubcommandsAsOptionParameters(true)
                .setOverwrittenOptionsAllowed(true).setExpandAtFiles(false)
                .registerConverter(Boolean.class, OperatorCommand::yes)
                .registerConverter(boolean.class, OperatorCommand::yes)
                .setExecutionStrategy(parsed -> {
                    int code = new RunLast().execute(parsed);
                    Object said = parsed.asCommandLineList().getLast().getExecutionResult();
                    if (said != null) {
                        out.println(said);
                    }
                    return code;
                })
                .setExecutionExceptionHandler((e, command, parsed) -> refused(e))
                .setParameterExceptionHandler((e, arguments) -> misunderstood(e))
                .setOut(new PrintWriter(out, true, out.charset())).setErr(new PrintWriter(err, true, err.charset()))
                .setUsageHelpWidth(WIDTH)
                .setColorScheme(Help.defaultColorScheme(Help.Ansi.OFF)).setHelpFactory(Usage::new);
    }

    /** Options may stand before the action that they are for, as in {@code config --preview=true import FOLDER}. */
    private static String[] wordFirst(String[] args) {
        List<String> ordered = new ArrayList<>(List.of(args));
        int word = 1;
        while (word < args.length && args[word].matches("--[^=]+=(?s:.*)")) {
            word++;
        }
        if (word < args.length && !args[word].startsWith("-")) {
            Collections.rotate(ordered.subList(1, word + 1), 1);
        }
        return ordered.toArray(String[]::new);
    }

    /** Accepts the same boolean spellings as the API. */
    private static boolean yes(String value) {
        try {
            return Boolean.TRUE.equals(DefaultConversionService.getSharedInstance().convert(value, Boolean.class));
        } catch (ConversionFailedException e) {
            throw new TypeConversionException("'" + value + "' is neither true nor false");
        }
    }

    private int refused(Exception e) throws Exception {
        err.println("roster: " + switch (e) {
            case Refused refused -> refused.getMessage();
            case UnusableBackupException unusable -> unusable.getMessage() + " " + unusable.action();
            case AccessDeniedException denied -> "The user of this process has no permission for " + denied.getFile()
                    + ". Change its owner or mode; the image runs as user 7400.";
            case IOException failed -> failed.getClass().getSimpleName() + ": " + failed.getMessage();
            default -> throw e;
        });
        return 1;
    }

    private int misunderstood(ParameterException e) {
        CommandSpec command = e.getCommandLine().getCommandSpec();
        String name = command.qualifiedName().substring(command.root().name().length() + 1);
        err.println("roster: " + name + " " + why(e, command) + "; its options are "
                + command.options().stream().filter(option -> !option.hidden() && !option.usageHelp())
                        .map(option -> option.longestName() + "=…").toList());
        return 2;
    }

    private static String why(ParameterException e, CommandSpec command) {
        List<String> unknown = e.getCommandLine().getUnmatchedArguments();
        if (!unknown.isEmpty() && unknown.getFirst().startsWith("-")) {
            return "does not know '" + unknown.getFirst() + "'" + nearest(e.getCommandLine(), unknown.getFirst());
        }
        if (e instanceof MissingParameterException missing && !missing.getMissing().isEmpty()
                && missing.getMissing().getFirst() instanceof OptionSpec option) {
            return "needs a value for " + option.longestName();
        }
        if (e.getArgSpec() instanceof OptionSpec) {
            return "has an " + StringUtils.uncapitalize(String.valueOf(e.getMessage()));
        }
        return "wants " + wanted(command) + (unknown.isEmpty() ? "" : nearest(e.getCommandLine(), unknown.getFirst()));
    }

    private static String wanted(CommandSpec command) {
        if (!command.subcommands().isEmpty()) {
            return (command.userObject() instanceof Callable ? "nothing, or one of " : "one of ")
                    + command.subcommands().keySet();
        }
        return command.positionalParameters().isEmpty()
                ? "nothing but its options"
                : "one " + command.positionalParameters().getFirst().paramLabel().toLowerCase(Locale.ROOT).replace("|",
                        " or ");
    }

    /** Returns a "did you mean" suggestion, if there is one. */
    private static String nearest(CommandLine command, String unknown) {
        String name = unknown.replaceFirst("=(?s:.*)", "");
        // Picocli compares pairs of letters, which makes 'improt' closer to 'promote' than to 'import'.
        return NearestName.among(command.getSubcommands().keySet(), name)
                .or(() -> new UnmatchedArgumentException(command, List.of(name)).getSuggestions().stream().findFirst())
                .map(known -> " (did you mean '" + known + "'?)").orElse("");
    }

    /** The synopsis of {@code --help}: positional arguments, then options. {@code bin/roster help} lists it. */
    private static final class Usage extends Help {
        Usage(CommandSpec command, ColorScheme colors) {
            super(command, colors);
        }

        @Override
        public String synopsis(int headingLength) {
            CommandSpec command = commandSpec();
            String words = command.subcommands().isEmpty()
                    ? command.positionalParameters().stream().map(ArgSpec::paramLabel).collect(Collectors.joining())
                    : String.join("|", command.subcommands().keySet());
            boolean needed = command.subcommands().isEmpty()
                    ? command.positionalParameters().stream().noneMatch(word -> word.arity().min() == 0)
                    : !(command.userObject() instanceof Callable);
            return command.qualifiedName() + (words.isEmpty() ? "" : needed ? " " + words : " [" + words + "]")
                    + " [--option=value …]" + System.lineSeparator();
        }
    }
}
