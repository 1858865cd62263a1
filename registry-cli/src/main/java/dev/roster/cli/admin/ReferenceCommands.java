package dev.roster.cli.admin;

import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.SecretStore;
import dev.roster.api.secrets.StoreFailure;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The actions of {@code secrets} for references to secret stores. */
final class ReferenceCommands {
    private ReferenceCommands() {}

    /** The other actions take their namespace as a parameter, so the group has no such option. */
    abstract static class InNamespace extends ApiCommand {
        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        private SecretsCommand group;

        @Option(names = {"-n",
                "--namespace"}, paramLabel = "NAME", description = "The namespace. Default: that of the context, or default.")
        private @Nullable String namespace;

        @Override
        protected NamespaceOptions options() {
            return new NamespaceOptions(group.server, namespace);
        }
    }

    @Command(name = "references", description = "Lists the references to secret stores. Exits with 1 if any is not current.", footer = "%nExample: bin/roster secrets references --namespace=shop")
    static final class References extends InNamespace {
        @Option(names = "--item", paramLabel = "NAME", description = "Only those of this item.")
        private @Nullable String item;

        @Override
        protected Result run(NamespaceApi api) {
            if (item != null) {
                // A misspelled name must not pass as an item without failures.
                api.client().api().tell(api.item(item));
            }
            List<ReferenceStatus> all = api.list(api.get("/secret-references").query("item", item),
                    ReferenceStatus.class, Integer.MAX_VALUE);
            Table table = new Table("ITEM", "REFERENCE", "STATE", "CHANGED", "FAILURE");
            all.forEach(one -> table.add(one.item(), one.reference(), one.state(), one.changedAt(),
                    describe(one.failure())));
            boolean current = all.stream().allMatch(one -> one.state() == ReferenceStatus.State.CURRENT);
            return Result.of(all, table.toString()).with(current ? ExitCode.DONE : ExitCode.FAILED);
        }
    }

    @Command(name = "stores", description = "Lists the secret stores of a namespace, for its admins. Exits with 1 if one fails, or if its credential expires within 7 days.", footer = "%nExample: bin/roster secrets stores --namespace=shop")
    static final class Stores extends InNamespace {

        @Override
        protected Result run(NamespaceApi api) {
            List<SecretStore> all = api.client().api().list(api.get("/secret-stores"), SecretStore.class).items();
            Table table = new Table("STORE", "SECRETS", "CREDENTIAL EXPIRES", "FAILURE");
            all.forEach(
                    one -> table.add(one.name(), one.secrets(), one.credentialExpiresAt(), describe(one.failure())));
            Instant now = api.terminal().time().now();
            boolean healthy = all.stream().allMatch(one -> one.failure() == null && !one.expiresSoonAfter(now));
            return Result.of(all, table.toString()).with(healthy ? ExitCode.DONE : ExitCode.FAILED);
        }
    }

    @Command(name = "refresh", description = "Has the server read a secret store before its next poll. Does not wait for that.", footer = "%nExample: bin/roster secrets refresh vault --namespace=shop")
    static final class Refresh extends InNamespace {
        @Parameters(index = "0", paramLabel = "STORE", description = "The name of the store.")
        private String store = "";

        @Override
        protected Result run(NamespaceApi api) {
            api.client().api().tell(api.post("/secret-stores/{store}/refresh", store));
            return Result.of(Map.of("store", store), "The server will read " + store + " in a moment. See '"
                    + api.here("secrets references") + "'.");
        }
    }

    private static @Nullable String describe(@Nullable StoreFailure failure) {
        return failure == null
                ? null
                : Table.cell(failure.cause()) + " since " + Table.cell(failure.since()) + ": " + failure.message();
    }
}
