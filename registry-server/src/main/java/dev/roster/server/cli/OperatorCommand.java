package dev.roster.server.cli;

import dev.roster.cli.RosterCli;
import dev.roster.cli.command.CommandRunner;
import dev.roster.cli.command.Terminal;
import dev.roster.internal.NearestName;
import dev.roster.server.backup.BackupFile.UnusableBackupException;
import java.io.PrintStream;
import java.security.SecureRandom;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.springframework.core.env.Environment;
import picocli.CommandLine;

/**
 * The command line of the server's jar: the commands of {@link RosterCli}, and those that need the server's classes.
 * {@code --help} lists the options of each, as {@code docs/reference/commands.md} does for all.
 */
public final class OperatorCommand {
    /** Released versions start a member on any other word, such as 'serve', 'dev' or 'run', and these are close to some. */
    private static final Set<String> SHORT_NAMES = Set.of("service", "key", "flag", "run", "mcp");

    private final Terminal terminal;
    private final Map<String, Supplier<Object>> commands;
    private final CommandRunner runner;

    public OperatorCommand(PrintStream out, PrintStream err) {
        this(Terminal.of(out, err), _ -> {});
    }

    /**
     * @param startCheck the server's startup validation of settings, which {@code doctor} repeats
     */
    public OperatorCommand(Terminal terminal, Consumer<Environment> startCheck) {
        this.terminal = terminal;
        commands = RosterCli.commands(terminal);
        commands.put("backup", BackupCommand::new);
        commands.put("restore", RestoreCommand::new);
        commands.put("backups", BackupsCommand::new);
        commands.put("doctor", () -> new DoctorCommand(new SecureRandom(), startCheck));
        commands.put("force-new-cluster", ForceNewClusterCommand::new);
        commands.put("join-token", () -> new JoinTokenCommand(new SecureRandom()));
        commands.put("master-key", () -> new MasterKeyCommand(new SecureRandom()));
        commands.put("audit", AuditCommand::new);
        commands.put("render", () -> new RenderCommand(terminal.out()));
        commands.put("shrink", () -> new ShrinkCommand(terminal.out()));
        commands.put("admin-password", AdminPasswordCommand::new);
        runner = new CommandRunner("bin/roster", terminal, commands,
                e -> e instanceof UnusableBackupException unusable
                        ? Optional.of(unusable.getMessage() + " " + unusable.action())
                        : Optional.empty());
    }

    /** Tells whether these arguments name or misspell a command, or ask for help, and are not settings of the server. */
    public static boolean isNamedBy(String[] args) {
        if (args.length == 0) {
            return false;
        }
        if (CommandRunner.HELP.contains(args[0]) || CommandRunner.VERSION.contains(args[0])) {
            return true;
        }
        if (args[0].equals("run")) {
            return Stream.of(args).anyMatch(one -> one.matches("--|-h|--help|--application(=.*)?"));
        }
        // Settings are recognized by their first character, so that a starting server loads no command.
        return !args[0].startsWith("-")
                && NearestName.among(new OperatorCommand(System.out, System.err).commands.keySet(), args[0])
                        .filter(name -> name.equals(args[0]) || !SHORT_NAMES.contains(name)
                                || (args.length > 1 && args[1].matches("[a-z]{3,}")))
                        .isPresent();
    }

    /** Runs the command; returns the exit code. */
    public int run(String[] args) {
        if (args.length == 0 || (args.length == 1 && CommandRunner.HELP.contains(args[0]))) {
            terminal.out().println(
                    "Without a command, this starts a member; its options look like --name=value. 'agent' starts the agent.");
        }
        return runner.run(args);
    }

    /** Returns all commands, ready to read arguments. */
    CommandLine commands() {
        return runner.all();
    }
}
