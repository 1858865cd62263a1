package dev.roster.cli;

import dev.roster.api.config.ConfigItem;
import dev.roster.cli.admin.AccessCommand;
import dev.roster.cli.admin.AccountCommand;
import dev.roster.cli.admin.AppCommand;
import dev.roster.cli.admin.ApplyCommand;
import dev.roster.cli.admin.ClusterCommand;
import dev.roster.cli.admin.ExportCommand;
import dev.roster.cli.admin.MembersCommand;
import dev.roster.cli.admin.ReadyCommand;
import dev.roster.cli.admin.SecretsCommand;
import dev.roster.cli.admin.TokenCommand;
import dev.roster.cli.change.ActivityCommand;
import dev.roster.cli.change.ChangeCommand;
import dev.roster.cli.command.CommandRunner;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Terminal;
import dev.roster.cli.config.ConfigCommand;
import dev.roster.cli.connection.ContextCommand;
import dev.roster.cli.connection.LoginCommand;
import dev.roster.cli.connection.LogoutCommand;
import dev.roster.cli.environment.EnvCommand;
import dev.roster.cli.flag.FlagCommand;
import dev.roster.cli.git.GitCommand;
import dev.roster.cli.key.KeyCommand;
import dev.roster.cli.mcp.McpCommand;
import dev.roster.cli.rollout.RolloutCommand;
import dev.roster.cli.run.RunCommand;
import dev.roster.cli.service.ServiceCommand;
import dev.roster.cli.takeover.TakeOverCommand;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** The command line as it ships alone. The server's jar adds the commands that need its classes. */
public final class RosterCli {
    private RosterCli() {}

    public static void main(String[] args) {
        configureLibraries();
        preload();
        int code = runner(Terminal.system()).run(args);
        // An exiting JVM waits 300 ms for threads in native code, and Java 17 cannot close an HttpClient.
        for (Thread thread : Thread.getAllStackTraces().keySet()) {
            if (thread.getName().endsWith("-SelectorManager")) {
                thread.interrupt();
            }
        }
        System.exit(code);
    }

    /** Turns off logging, whatever is on the class path, and picocli's support of JDBC and Groovy. */
    static void configureLibraries() {
        System.setProperty("slf4j.provider", "org.slf4j.helpers.NOP_FallbackServiceProvider");
        System.setProperty("slf4j.internal.verbosity", "WARN");
        System.setProperty("picocli.converters.excludes", "java.sql.*");
        System.setProperty("picocli.disable.closures", "true");
    }

    /** Initializes Jackson on another core, while picocli reads the arguments. Each takes about as long. */
    static void preload() {
        Thread thread = new Thread(() -> Json.MAPPER.readerFor(ConfigItem.class), "preload-json");
        thread.setDaemon(true);
        thread.start();
    }

    public static CommandRunner runner(Terminal terminal) {
        return new CommandRunner("roster", terminal, commands(terminal), e -> Optional.empty());
    }

    /** Returns a new map of the commands, in the order of the help. */
    public static Map<String, Supplier<Object>> commands(Terminal terminal) {
        Map<String, Supplier<Object>> all = new LinkedHashMap<>();
        all.put("config", ConfigCommand::new);
        all.put("service", ServiceCommand::new);
        all.put("flag", FlagCommand::new);
        all.put("key", KeyCommand::new);
        all.put("change", ChangeCommand::new);
        all.put("rollout", RolloutCommand::new);
        all.put("git", GitCommand::new);
        all.put("activity", ActivityCommand::new);
        // Unlike a constructor reference, a lambda loads its class only when it is called.
        all.put("run", () -> new RunCommand());
        all.put("mcp", () -> new McpCommand(RosterCli::commands));
        all.put("login", LoginCommand::new);
        all.put("logout", LogoutCommand::new);
        all.put("context", () -> new ContextCommand(terminal));
        all.put("completion", CompletionCommand::new);
        all.put("env", () -> new EnvCommand());
        all.put("app", AppCommand::new);
        all.put("token", () -> new TokenCommand());
        all.put("access", AccessCommand::new);
        all.put("account", () -> new AccountCommand());
        all.put("secrets", SecretsCommand::new);
        all.put("apply", () -> new ApplyCommand(terminal.err()));
        all.put("export", () -> new ExportCommand(terminal.out()));
        all.put("members", MembersCommand::new);
        all.put("cluster", () -> new ClusterCommand(terminal.out()));
        all.put("ready", ReadyCommand::new);
        all.put("take-over", () -> new TakeOverCommand(terminal.out()));
        return all;
    }
}
