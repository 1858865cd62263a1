package dev.roster.cli.admin;

import dev.roster.api.deletion.Retirement;
import dev.roster.api.deletion.UndeletedApplication;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.DeletionOptions;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.client.ApiCall;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The actions of {@code app} that end an application's life, and undo that. */
final class RetireCommands {
    private RetireCommands() {}

    abstract static class Action extends ApiCommand {
        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        private AppCommand parent;

        @Parameters(index = "0", paramLabel = "NAME", description = "The application.")
        String name = "";

        @Option(names = "--all-environments", description = "In every environment in which you see it, instead of one.")
        private boolean everywhere;

        @Override
        protected NamespaceOptions options() {
            return parent.options();
        }

        ApiCall call(NamespaceApi api, String action) throws Refused {
            if (everywhere && parent.namesANamespace()) {
                throw new Refused(ExitCode.USAGE, "Give either --namespace or --all-environments.");
            }
            ApiCall call = ApiCall.post("/applications/{application}/" + action, name);
            return everywhere ? call.query("allEnvironments", true) : call.query("namespace", api.namespace());
        }

        static String lines(String start, List<String> all) {
            return all.stream().map(line -> start + line + "\n").collect(Collectors.joining());
        }
    }

    @Command(name = "retire", description = "Removes an application: its account, tokens, grants, items, flags, routing rules and service.", footer = "%nExample: bin/roster app retire orders --all-environments --preview")
    static final class Retire extends Action {
        @Mixin
        private final DeletionOptions deletion = new DeletionOptions();

        @Override
        protected Result run(NamespaceApi api) throws Refused {
            ApiCall call = call(api, "retire");
            Retirement result = api.ask(
                    deletion.isPreview() ? call.query("preview", true).readOnly() : deletion.confirmed(call),
                    Retirement.class);
            String remaining = lines("Remains: ", result.remaining());
            return Result.of(result, deletion.isPreview()
                    ? DeletionOptions.describe(result.deletion()) + "\n" + remaining + "Nothing was changed."
                    : lines("Deleted ", result.deletion().removes()) + remaining + name + " is retired. Until "
                            + Table.cell(result.deletion().restorableUntil())
                            + ", 'app undelete' brings it back without its tokens.");
        }
    }

    @Command(name = "undelete", description = "Brings a retired application back, without its tokens.", footer = "%nExample: bin/roster app undelete orders")
    static final class Undelete extends Action {
        @Override
        protected Result run(NamespaceApi api) throws Refused {
            UndeletedApplication result = api.ask(call(api, "undelete"), UndeletedApplication.class);
            return Result.of(result, lines("Not back: ", result.remaining()) + name + " is back in "
                    + String.join(", ", result.namespaces()) + ". Its earlier tokens stay revoked.");
        }
    }
}
