package dev.roster.cli.config;

import dev.roster.api.config.ConfigHit;
import dev.roster.api.overview.ReaderHit;
import dev.roster.api.overview.SearchResult;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.client.ApiCall;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Finds who uses a property or a value. */
@Command(name = "search", description = "Finds a property in any spelling, or a value: the items that set it, and the applications that read it.", footer = "%nExample: bin/roster config search pool.max-size")
final class SearchCommand extends ApiCommand {
    private static final int PAGE = 1000;

    @Parameters(index = "0", paramLabel = "TEXT", description = "A name, or a part of a name or value.")
    private String text = "";

    @Option(names = "--all-namespaces", description = "Search every namespace that you may read.")
    private boolean everywhere;

    @Override
    protected Result run(NamespaceApi api) {
        ApiCall call = ApiCall.get("/search").query("text", text).query("limit", PAGE)
                .query("namespace", everywhere ? null : api.namespace());
        List<ConfigHit> properties = new ArrayList<>();
        List<ReaderHit> readers = new ArrayList<>();
        String cursor = null;
        int offset = 0;
        do {
            SearchResult page = api.ask(call.query("cursor", cursor).query("offset", offset), SearchResult.class);
            properties.addAll(page.properties());
            readers.addAll(page.readers());
            boolean full = page.properties().size() == PAGE || page.readers().size() == PAGE;
            offset = full ? offset + PAGE : 0;
            cursor = full ? cursor : page.nextCursor();
        } while (cursor != null || offset > 0);
        Table set = new Table("SET IN", "PROPERTY", "VALUE");
        properties.forEach(one -> set.add(name(one.namespace(), one.name()) + ":" + one.line(), one.path(),
                Objects.requireNonNullElse(one.value(), one.text())));
        Table read = new Table("READ BY", "PROPERTY", "BUILD");
        readers.forEach(one -> read.add(name(one.namespace(), one.application()), String.join(", ", one.properties()),
                one.newest() ? "newest" : "earlier"));
        return Result.of(Map.of("properties", properties, "readers", readers),
                (properties.isEmpty() ? "No item has it." : set) + "\n\n"
                        + (readers.isEmpty() ? "No application's metadata has a property of this name." : read));
    }

    private String name(String namespace, String name) {
        return everywhere ? namespace + "/" + name : name;
    }
}
