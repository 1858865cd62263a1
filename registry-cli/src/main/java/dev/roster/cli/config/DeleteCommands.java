package dev.roster.cli.config;

import dev.roster.api.config.ConfigChangeRequest;
import dev.roster.api.config.ConfigVersion;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.DeletionOptions;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.publish.PublishOptions;
import dev.roster.cli.publish.Published;
import dev.roster.cli.publish.WaitOptions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Deletes an item, and brings it back. Repeating either changes nothing. */
final class DeleteCommands {
    private DeleteCommands() {}

    private static ConfigVersion last(NamespaceApi api, String item) {
        return api.list(api.get("/configs/{item}/versions", item), ConfigVersion.class, NamespaceApi.PAGE).stream()
                .filter(one -> one.action() != ConfigVersion.Action.STAGED).findFirst().orElseThrow();
    }

    @Command(name = "delete", description = "Deletes an item. If running instances use it, that needs --confirm.", footer = "%nExample: bin/roster config delete orders --preview")
    static final class Delete extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ITEM", description = "The name of the item.")
        private String item = "";

        @Mixin
        private final DeletionOptions deleting = new DeletionOptions();

        @Mixin
        private final PublishOptions publishing = new PublishOptions();

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException, Refused {
            if (deleting.isPreview()) {
                return DeletionOptions.preview(api.client().api(), api.delete("/configs/{item}", item));
            }
            ConfigVersion last = last(api, item);
            return new WaitOptions().report(api, last.action() == ConfigVersion.Action.DELETED
                    ? Published.of(Published.Version.of(item, last))
                    : publishing.publish(api, List.of(new ConfigChangeRequest(item, ConfigChangeRequest.Action.DELETE,
                            last.version(), null, null, null, publishing.comment())), deleting::confirmed));
        }
    }

    @Command(name = "undelete", description = "Brings a deleted item back. Disabled flags stay disabled.", footer = "%nExample: bin/roster config undelete orders --wait")
    static final class Undelete extends ApiCommand {
        @Parameters(index = "0", paramLabel = "ITEM", description = "The name of the item.")
        private String item = "";

        @Mixin
        private final PublishOptions publishing = new PublishOptions();

        @Mixin
        private final WaitOptions waiting = new WaitOptions();

        @Override
        protected Result run(NamespaceApi api) throws InterruptedException, Refused {
            ConfigVersion last = last(api, item);
            return waiting.report(api, last.action() == ConfigVersion.Action.DELETED
                    ? publishing.publish(api, List.of(new ConfigChangeRequest(item, ConfigChangeRequest.Action.UNDELETE,
                            last.version(), null, null, null, publishing.comment())))
                    : Published.of(new Published.Version(item, last.version(), Published.Status.UNCHANGED)));
        }
    }
}
