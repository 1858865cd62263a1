package dev.roster.cli.admin;

import dev.roster.api.security.Account;
import dev.roster.api.security.Block;
import dev.roster.api.security.BlockRequest;
import dev.roster.api.security.ConsoleSessionInfo;
import dev.roster.api.security.Token;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.connection.ServerConnection;
import dev.roster.client.ApiCall;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** The actions on people's accounts, for admins and their offboarding scripts. */
@Command(name = "account", description = "Lists accounts, blocks and deletes people, and ends their console sessions.", footer = "%nExample: bin/roster account block eve@sso")
public final class AccountCommand implements CommandGroup {
    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Override
    public List<Class<?>> actions() {
        return List.of(ListAccounts.class, Show.class, BlockPerson.class, Unblock.class, ListBlocks.class, Delete.class,
                ListSessions.class, EndSession.class, EndSessions.class);
    }

    private static String status(Account account) {
        if (account.block() != null) {
            return "blocked";
        }
        return account.leftAt() == null ? "" : "left";
    }

    private static List<String> orNone(@Nullable List<String> names) {
        return names == null ? List.of() : names;
    }

    private static Result describe(Account account) {
        Table table = new Table("Name", account.name());
        table.add("Issuer", account.issuer());
        table.add("Subject", account.subject());
        table.add("Former names", String.join(", ", account.formerNames()));
        table.add("Emails", String.join(", ", account.emails()));
        table.add("Same person", String.join(", ", orNone(account.samePerson())));
        table.add("Name reused by", String.join(", ", orNone(account.laterHolders())));
        table.add("First sign-in", account.createdAt());
        table.add("Left", account.leftAt());
        Block block = account.block();
        table.add("Blocked", block == null
                ? null
                : "as " + block.name() + " by " + block.by() + " at " + Table.cell(block.at())
                        + (block.reason() == null ? "" : ": " + block.reason()));
        return Result.of(account, table.toString());
    }

    abstract static class Action extends ApiCommand {
        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        private AccountCommand group;

        /** Accounts are in no namespace. */
        @Override
        protected NamespaceOptions options() {
            return new NamespaceOptions(group.server, "default");
        }
    }

    abstract static class NamedAction extends Action {
        @Parameters(index = "0", paramLabel = "NAME", description = "An external account such as eve@sso, or a local user.")
        String name = "";
    }

    @Command(name = "list", description = "Lists the accounts that have signed in by OpenID Connect or LDAP.", footer = "%nExample: bin/roster account list --search=eve")
    static final class ListAccounts extends Action {
        @Option(names = "--search", paramLabel = "TEXT", description = "Only those with this text in a name or email address.")
        private @Nullable String search;

        @Override
        protected Result run(NamespaceApi api) {
            List<Account> all = api.list(ApiCall.get("/accounts").query("search", search), Account.class,
                    Integer.MAX_VALUE);
            Table table = new Table("NAME", "STATUS", "FIRST SIGN-IN", "EMAILS");
            all.forEach(one -> table.add(one.name(), status(one), one.createdAt(), String.join(",", one.emails())));
            return Result.of(all, table.toString());
        }
    }

    @Command(name = "show", description = "Shows an account, and the others of the same person.", footer = "%nExample: bin/roster account show eve@sso")
    static final class Show extends NamedAction {
        @Override
        protected Result run(NamespaceApi api) {
            return describe(api.ask(ApiCall.get("/accounts/{name}", name), Account.class));
        }
    }

    @Command(name = "block", description = "Blocks a person's accounts: ends their sessions and suspends their tokens.", footer = "%nExample: bin/roster account block eve@sso --reason='Left the company'")
    static final class BlockPerson extends NamedAction {
        @Option(names = "--reason", paramLabel = "TEXT", description = "A note for other admins.")
        private @Nullable String reason;

        @Override
        protected Result run(NamespaceApi api) {
            Account account = api.ask(ApiCall.put("/blocks/{name}", name).body(new BlockRequest(reason)),
                    Account.class);
            if (account.issuer() == null && name.contains("@")) {
                api.terminal().err().println("roster: warning: No sign-in of " + name
                        + " is recorded. Check the spelling with 'account list'.");
            }
            orNone(account.laterHolders()).forEach(
                    other -> api.terminal().err().println("roster: warning: The provider has given this name to "
                            + other + " since. This block does not cover that account."));
            orNone(account.samePerson()).stream()
                    .filter(other -> !other.contains("@")
                            && api.ask(ApiCall.get("/accounts/{name}", other), Account.class).block() == null)
                    .forEach(other -> api.terminal().err().println("roster: warning: The local admin " + other
                            + " counts as the same person, and is not blocked. Lower its role, or delete it."));
            return describe(account);
        }
    }

    @Command(name = "unblock", description = "Removes a block.", footer = "%nExample: bin/roster account unblock eve@sso")
    static final class Unblock extends NamedAction {
        @Override
        protected Result run(NamespaceApi api) {
            api.client().api().tell(ApiCall.delete("/blocks/{name}", name));
            return Result.of(Map.of("name", name), "There is no block under the name " + name + " now.");
        }
    }

    @Command(name = "blocks", description = "Lists the blocks.", footer = "%nExample: bin/roster account blocks")
    static final class ListBlocks extends Action {
        @Override
        protected Result run(NamespaceApi api) {
            List<Block> all = api.list(ApiCall.get("/blocks"), Block.class, Integer.MAX_VALUE);
            Table table = new Table("NAME", "BY", "SINCE", "REASON");
            all.forEach(one -> table.add(one.name(), one.by(), one.at(), one.reason()));
            return Result.of(all, table.toString());
        }
    }

    @Command(name = "delete", description = "Deletes a user or an account with its own tokens, and lists the tokens that it issued for applications and pipelines.", footer = "%nExample: bin/roster account delete eve --preview")
    static final class Delete extends NamedAction {
        @Option(names = "--preview", description = "Only lists those tokens.")
        private boolean preview;

        @Override
        protected Result run(NamespaceApi api) {
            List<Token> issued = TokenCommand.all(api, name).stream().filter(token -> token.application() != null)
                    .toList();
            if (preview) {
                api.ask(ApiCall.get("/accounts/{name}", name), Account.class);
            } else {
                api.client().api()
                        .tell(ApiCall.delete(name.contains("@") ? "/accounts/{name}" : "/users/{name}", name));
            }
            return Result.of(issued, (preview ? "Nothing is deleted. " : name + " is deleted. ") + (issued.isEmpty()
                    ? "No application or pipeline has a token that " + name + " issued."
                    : "These tokens that " + name + " issued stay valid. Replace them, then use 'token revoke ID':\n"
                            + TokenCommand.table(issued)));
        }
    }

    @Command(name = "sessions", description = "Lists console sessions.", footer = "%nExample: bin/roster account sessions eve@sso")
    static final class ListSessions extends Action {
        @Parameters(index = "0", arity = "0..1", paramLabel = "NAME", description = "The account. Default: all.")
        private @Nullable String name;

        @Override
        protected Result run(NamespaceApi api) {
            List<ConsoleSessionInfo> all = api.list(ApiCall.get("/console-sessions").query("user", name),
                    ConsoleSessionInfo.class, Integer.MAX_VALUE);
            Table table = new Table("USER", "OPENED", "USED", "ID");
            all.forEach(one -> table.add(one.user(), one.openedAt(), one.usedAt(), one.id()));
            return Result.of(all, table.toString());
        }
    }

    @Command(name = "end-session", description = "Ends one console session.", footer = "%nExample: bin/roster account end-session \"$ID\"")
    static final class EndSession extends Action {
        @Parameters(index = "0", paramLabel = "ID", description = "Its id, from 'account sessions'.")
        private String id = "";

        @Override
        protected Result run(NamespaceApi api) {
            api.client().api().tell(ApiCall.delete("/console-sessions/{id}", id));
            return Result.of(Map.of("id", id), "There is no console session " + id + " now.");
        }
    }

    @Command(name = "end-sessions", description = "Ends all console sessions of an account. Its user can sign in again.", footer = "%nExample: bin/roster account end-sessions eve@sso")
    static final class EndSessions extends NamedAction {
        @Override
        protected Result run(NamespaceApi api) {
            api.client().api().tell(ApiCall.delete("/accounts/{name}/console-sessions", name));
            return Result.of(Map.of("name", name), name + " has no console sessions now.");
        }
    }
}
