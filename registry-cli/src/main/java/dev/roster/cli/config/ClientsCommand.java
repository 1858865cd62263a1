package dev.roster.cli.config;

import dev.roster.api.config.ItemClients;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Lists who uses an item. */
@Command(name = "clients", description = "Lists the instances that use an item, with their versions.", footer = "%nExample: bin/roster config clients orders")
final class ClientsCommand extends ApiCommand {
    private static final int MOST = 1000;

    @Parameters(index = "0", paramLabel = "ITEM", description = "The name of the item.")
    private String item = "";

    @Override
    protected Result run(NamespaceApi api) {
        ItemClients found = api.ask(api.get("/configs/{item}/clients", item).query("limit", MOST), ItemClients.class);
        Table table = new Table("INSTANCE", "APPLICATION", "VERSION", "STATE", "REPORTED");
        found.named().forEach(one -> table.add(Objects.requireNonNullElse(one.instance(), one.client()),
                one.application(), one.appliedVersion(), one.state(), one.reportedAt()));
        return Result.of(found, found.clients() == 0
                ? "No instance has reported that it uses " + item + "."
                : table + (found.complete()
                        ? ""
                        : "\nThese are " + found.named().size() + " of " + found.clients() + " clients."));
    }
}
