package dev.roster.cli.mcp;

import dev.roster.api.config.ChangeSet;
import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.ItemProperties;
import dev.roster.api.config.PropertyEditRequest;
import dev.roster.api.config.PropertyEditsRequest;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.config.CheckOption;
import dev.roster.cli.config.Document;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.publish.ChangeSets;
import dev.roster.cli.publish.PublishOptions;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The only write of an assistant. It takes properties and not a text, because the assistant sees texts masked and
 * perhaps truncated. Even the request for a review is left to a person.
 */
@Command(name = DraftCommand.NAME)
final class DraftCommand extends ApiCommand {
    static final String NAME = "draft";

    @Mixin
    private final NamespaceOptions namespace = new NamespaceOptions();

    @Option(names = "--item")
    private String item = "";

    @Option(names = "--title")
    private String title = "";

    @Option(names = "--set")
    private Map<String, String> properties = new LinkedHashMap<>();

    @Option(names = "--remove")
    private List<String> removed = new ArrayList<>();

    @Option(names = "--document")
    private int document = 1;

    @Override
    protected NamespaceOptions options() {
        return namespace;
    }

    @Override
    protected Result run(NamespaceApi api) throws Refused {
        List<PropertyEditRequest> edits = new ArrayList<>();
        properties.forEach((name, value) -> edits
                .add(new PropertyEditRequest(PropertyEditRequest.Action.SET, document - 1, name, value)));
        removed.forEach(name -> edits
                .add(new PropertyEditRequest(PropertyEditRequest.Action.DELETE, document - 1, name, null)));
        if (edits.isEmpty()) {
            throw new Refused("Give properties in 'set', such as timeout=5s, or names in 'remove'.");
        }
        ConfigItem current = api.ask(api.item(item), ConfigItem.class);
        PropertyEditsRequest request = new PropertyEditsRequest(current.format(), current.content(), edits);
        String text = Objects.requireNonNull(api
                .ask(api.post("/configs/{item}/property-edits", item).readOnly().body(request), ItemProperties.class)
                .content());
        new CheckOption().requireNoError(api, List.of(new Document(item, item, current.format(), text, current)));
        ConfigChangeRequest change = PublishOptions.of("Drafted by an assistant (MCP)", null).change(item,
                current.version(), current.format(), text);
        ChangeSet set = ChangeSets.propose(api, title, List.of(change));
        return Result.of(set, "Saved as a draft in change set " + set.id()
                + ". Nothing is published. A person can review it at " + api.link(set.id()));
    }
}
