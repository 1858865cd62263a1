import dev.roster.cli.connection.ServerConnection;
import dev.roster.cli.command.CommandRunner;
import dev.roster.cli.command.Terminal;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/**
 * Prints how the command line would reach a server with these options, its variables and its saved logins: a line each for the addresses,
 * the file of trusted authorities and the Authorization header. Run from its source, with the server's jar on the class path.
 */
@Command(name = "samples")
final class LauncherConnection implements Callable<String> {
    @Mixin
    private final ServerConnection server = new ServerConnection();

    public static void main(String[] args) {
        System.exit(new CommandRunner("roster", Terminal.system(), Map.of("samples", LauncherConnection::new),
                _ -> Optional.empty()).run(args));
    }

    @Override
    public String call() throws Exception {
        return String.join("\n", server.addresses(), Objects.toString(server.caFile(), ""),
                server.authorization().value());
    }
}
