package dev.roster.cli.admin;

import dev.roster.api.security.Application;
import dev.roster.api.security.Grant;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import dev.roster.api.security.Token;
import dev.roster.api.security.TokenRequest;
import dev.roster.api.security.TokenUse;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Result;
import dev.roster.cli.command.Table;
import dev.roster.cli.connection.ApiCommand;
import dev.roster.cli.connection.NamespaceApi;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.connection.ServerConnection;
import dev.roster.client.ApiCall;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ParentCommand;

/** Creates the tokens of pipelines, and lists and revokes all tokens. */
@Command(name = "token", description = "Creates a pipeline's token, and lists and revokes tokens.", footer = TokenCommand.EXAMPLE)
public final class TokenCommand implements CommandGroup {
    static final String EXAMPLE = "%nExample: bin/roster token create ci --grant=staging=reader --grant='pr-*=admin'";

    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Override
    public List<Class<?>> actions() {
        return List.of(Create.class, ListTokens.class, Revoke.class);
    }

    static List<Token> all(NamespaceApi api, @Nullable String issuer) {
        return api.list(ApiCall.get("/tokens").query("issuer", issuer), Token.class, Integer.MAX_VALUE);
    }

    static String table(List<Token> tokens) {
        Table table = new Table("ID", "OF", "ISSUED BY", "EXPIRES", "LAST USED", "DESCRIPTION");
        for (Token token : tokens) {
            TokenUse use = token.use();
            table.add(token.id(), Objects.requireNonNullElse(token.application(), token.user()), token.user(),
                    token.expiresAt(), use == null ? null : use.last(), token.description());
        }
        return table.toString();
    }

    abstract static class Action extends ApiCommand {
        @ParentCommand
        @SuppressWarnings("NullAway.Init")
        private TokenCommand group;

        /** The accounts of pipelines are in the default namespace. */
        @Override
        protected NamespaceOptions options() {
            return new NamespaceOptions(group.server, "default");
        }
    }

    @Command(name = "create", description = "Creates a token that belongs to a pipeline and to no person, and prints only the token. Needs a global admin.", footer = EXAMPLE)
    static final class Create extends Action {
        private static final Pattern GRANT = Pattern.compile("([^=]+)=([a-z]+)(?:[: ]([a-z_]+)(?:/(.+))?)?");

        @Parameters(index = "0", paramLabel = "NAME", description = "The name of the pipeline.")
        private String name = "";

        @Option(names = "--grant", paramLabel = "NAMESPACE=ROLE", description = "A role in a namespace, or in those of a pattern such as pr-*, which matches no production environment. Narrow it with ROLE:items/orders-*. Can be repeated. Without any, the pipeline gets another token with its present grants.")
        private List<String> grants = new ArrayList<>();

        @Option(names = "--secrets", paramLabel = "NAMESPACES", split = ",", description = "The namespaces whose secrets it may read, comma-separated.")
        private @Nullable List<String> secrets;

        @Option(names = "--ttl", paramLabel = "TIME", description = "How long it is valid, such as 90d. Default: a year.")
        private Duration ttl = Duration.ofDays(365);

        @Override
        protected Result run(NamespaceApi api) throws Refused {
            Map<String, List<Grant>> byNamespace = new LinkedHashMap<>();
            for (String text : grants) {
                Matcher parts = GRANT.matcher(text);
                if (!parts.matches()) {
                    throw new Refused(ExitCode.USAGE,
                            "'" + text + "' is not a grant such as staging=reader or staging=editor:items/orders.");
                }
                byNamespace.computeIfAbsent(parts.group(1), namespace -> new ArrayList<>())
                        .add(new Grant(choice(Role.values(), parts.group(2)),
                                parts.group(3) == null ? null : choice(Grant.Kind.values(), parts.group(3)),
                                parts.group(4)));
            }
            IssuedToken issued = api.ask(ApiCall.post("/tokens").body(new TokenRequest("pipeline " + name, null, ttl,
                    null, secrets, byNamespace.entrySet().stream()
                            .map(entry -> new NamespaceGrants(entry.getKey(), entry.getValue())).toList(),
                    name)), IssuedToken.class);
            api.terminal().err().println("The token " + issued.token().id() + " of the pipeline " + name
                    + " expires at " + Table.cell(issued.token().expiresAt()) + ". It is shown only this once.");
            return Result.of(issued, issued.secret());
        }

        private static <E extends Enum<E>> E choice(E[] all, String text) throws Refused {
            List<E> offered = Stream.of(all).filter(one -> one != (Object) Role.NONE).toList();
            return offered.stream().filter(one -> Table.cell(one).equals(text)).findAny()
                    .orElseThrow(() -> new Refused(ExitCode.USAGE, "'" + text + "' is not one of "
                            + offered.stream().map(Table::cell).collect(Collectors.joining(", ")) + "."));
        }
    }

    @Command(name = "list", description = "Lists the tokens that you may revoke.", footer = "%nExample: bin/roster token list --issuer=eve")
    static final class ListTokens extends Action {
        @Option(names = "--issuer", paramLabel = "USER", description = "Only those that this user has issued, also after the user's removal.")
        private @Nullable String issuer;

        @Override
        protected Result run(NamespaceApi api) {
            List<Token> all = all(api, issuer);
            return Result.of(all, table(all));
        }
    }

    @Command(name = "revoke", description = "Revokes a token, or removes a pipeline with all its tokens and grants.", footer = "%nExample: bin/roster token revoke ci")
    static final class Revoke extends Action {
        @Parameters(index = "0", paramLabel = "ID|PIPELINE", description = "An id from 'token list', or the name of a pipeline.")
        private String name = "";

        @Override
        protected Result run(NamespaceApi api) throws Refused {
            if (name.matches("[0-9a-f]{16}")) {
                api.client().api().tell(ApiCall.delete("/tokens/{id}", name));
                return Result.of(Map.of("id", name), "The token " + name + " is revoked.");
            }
            if (api.list(api.get("/applications"), Application.class, Integer.MAX_VALUE).stream()
                    .noneMatch(account -> account.pipeline() && account.name().equals(name))) {
                throw new Refused(
                        "That is neither the id of a token nor the name of a pipeline. 'token list' shows both.");
            }
            api.client().api().tell(api.delete("/applications/{name}", name).query("confirm", name));
            return Result.of(Map.of("pipeline", name),
                    "The pipeline " + name + " is removed, with its tokens and grants.");
        }
    }
}
