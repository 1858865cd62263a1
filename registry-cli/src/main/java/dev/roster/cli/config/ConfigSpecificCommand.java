package dev.roster.cli.config;

import dev.roster.api.config.EnvironmentSpecific;
import dev.roster.api.config.EnvironmentSpecificRequest;
import dev.roster.cli.command.Refused;
import java.io.IOException;
import java.io.InputStream;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;
import tools.jackson.databind.json.JsonMapper;

/** Lists, marks and unmarks the environment-specific properties of an item. */
@Command(name = "specific", description = "Lists or changes an item's environment-specific properties, which are never promoted.", footer = "%nExample: bin/roster config specific orders --namespace=production --add=spring.datasource")
final class ConfigSpecificCommand implements Callable<String> {
    private static final JsonMapper JSON = new JsonMapper();

    @ParentCommand
    @SuppressWarnings("NullAway.Init")
    private ConfigCommand config;

    @Parameters(paramLabel = "ITEM", description = "The item that has the properties.")
    private String item = "";

    @Option(names = "--add", paramLabel = "NAME", description = "Mark a property and all below it. Can be repeated.")
    private List<String> add = new ArrayList<>();

    @Option(names = "--remove", paramLabel = "NAME", description = "Remove a mark. Can be repeated.")
    private List<String> remove = new ArrayList<>();

    @Override
    public String call() throws IOException, Refused {
        String path = config.path() + "/configs/" + URLEncoder.encode(item, StandardCharsets.UTF_8)
                + "/environment-specific";
        try (InputStream body = add.isEmpty() && remove.isEmpty()
                ? config.server.get(path)
                : config.server.call("POST", path,
                        JSON.writeValueAsString(new EnvironmentSpecificRequest(add, remove)))) {
            List<String> names = JSON.readValue(body, EnvironmentSpecific.class).properties();
            return names.isEmpty() ? item + " has no environment-specific properties." : String.join("\n", names);
        }
    }
}
