package dev.roster.cli.config;

import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.connection.NamespaceOptions;
import java.util.List;
import picocli.CommandLine.Command;

/** The actions on configuration items. */
@Command(name = "config", description = "Reads, checks, publishes, imports and exports configuration.", footer = ConfigExportCommand.EXAMPLE)
public final class ConfigCommand extends NamespaceOptions implements CommandGroup {
    @Override
    public List<Class<?>> actions() {
        return List.of(ReadCommands.ListItems.class, ReadCommands.Get.class, EditCommands.SetProperties.class,
                EditCommands.Edit.class, FileCommands.Diff.class, FileCommands.Check.class, FileCommands.Publish.class,
                ReadCommands.History.class, EditCommands.Rollback.class, DeleteCommands.Delete.class,
                DeleteCommands.Undelete.class, ClientsCommand.class, ExplainCommand.class, SearchCommand.class,
                ConfigExportCommand.class, ConfigImportCommand.class, ConfigOrderCommand.class,
                ConfigPromoteCommand.class, ConfigSpecificCommand.class, ConfigRetentionCommand.class,
                ConfigPurgeCommand.class, ConfigEncryptCommand.class);
    }
}
