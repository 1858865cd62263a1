package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.cli.command.Terminal;
import java.io.IOException;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists and selects {@link Contexts}. */
@Command(name = "context", description = "Lists the contexts that 'login' has saved, or selects one.", footer = "%nExample: bin/roster context list")
public final class ContextCommand {
    private final Terminal terminal;

    public ContextCommand(Terminal terminal) {
        this.terminal = terminal;
    }

    @Command(name = "list", description = "Lists the contexts.", footer = "%nExample: bin/roster context list")
    String list() throws Refused {
        Contexts all = Contexts.read(terminal);
        Table table = new Table("CURRENT", "NAME", "NAMESPACE", "SERVERS");
        all.contexts().forEach((name, one) -> table.add(name.equals(all.current()) ? "*" : " ", name, one.namespace(),
                String.join(",", one.urls())));
        return table.toString();
    }

    @Command(name = "use", description = "Makes a context the current one.", footer = "%nExample: bin/roster context use production")
    String use(@Parameters(paramLabel = "CONTEXT", description = "Its name.") String name)
            throws IOException, InterruptedException, Refused {
        Contexts.update(terminal, all -> all.with(name, all.get(name)));
        return "The current context is " + name + ".";
    }
}
