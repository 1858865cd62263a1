package dev.roster.cli.connection;

import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.TokenRequest;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.Credentials;
import dev.roster.client.RosterException;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Saves a token, never a password. */
@Command(name = "login", description = "Signs in, and saves the servers and a token as the current context. Asks for a password if none is given.", footer = "%nExample: bin/roster login production --url=https://roster.example.org:7400 --user=eve --namespace=shop")
public final class LoginCommand extends NamespaceOptions implements Callable<String> {
    @Parameters(paramLabel = "CONTEXT", arity = "0..1", description = "Its name. Default: the current context, or default.")
    private @Nullable String context;

    @Option(names = "--ttl", paramLabel = "DURATION", description = "How long the new token is valid. Default: 12h.")
    private @Nullable Duration ttl;

    @Option(names = "--secrets", description = "Lets the new token read the secrets of the namespace.")
    private boolean secrets;

    @Override
    public String call() throws IOException, Refused {
        String name = context == null ? server.contextName().orElse("default") : context;
        server.select(name);
        Contexts.Context known = server.contexts().contexts().get(name);
        if (context == null && known != null && Collections.disjoint(known.urls(), server.urls())) {
            throw new Refused("The context " + name + " is for " + known.urls()
                    + ". Name the context to create or replace: 'roster login NAME …'.");
        }
        server.assumeLastUser();
        Credentials credentials = server.hasCredentials() ? server.credentials() : prompt();
        try {
            ApiOperations api = server.connect(credentials).api();
            String user = api.ask(ApiCall.get("/identity"), Identity.class).name();
            String signedIn = "Signed in as " + user + ". The current context is " + name + ", with namespace "
                    + namespace() + ".";
            if (credentials instanceof Credentials.Token token && ttl == null && !secrets) {
                save(name, token.secret(), false, null);
                return signedIn;
            }
            IssuedToken issued = api.ask(ApiCall.post("/tokens").body(
                    new TokenRequest("Command line", null, ttl, null, secrets ? List.of(namespace()) : null, null)),
                    IssuedToken.class);
            save(name, issued.secret(), true, credentials instanceof Credentials.Token ? null : user);
            return signedIn + " Its token expires at " + Table.cell(issued.token().expiresAt()) + ".";
        } catch (RosterException e) {
            throw server.failure(e);
        }
    }

    private void save(String name, String token, boolean issued, @Nullable String user) throws IOException, Refused {
        String caFile = server.caFile();
        Contexts.read(server.terminal())
                .with(name,
                        new Contexts.Context(server.urls(), token, issued,
                                caFile == null ? null : Path.of(caFile).toAbsolutePath().toString(), namespace(), user))
                .write(server.terminal());
    }

    @SuppressWarnings("SystemConsoleNull")
    private Credentials prompt() throws Refused {
        Console console = System.console();
        if (console == null) {
            throw new Refused(
                    "There is no terminal to ask for a password. Give --password-file=… or --token-file=…; - is standard input.");
        }
        String user = server.user() == null ? console.readLine("User: ") : server.user();
        char[] password = console.readPassword("Password for %s: ", user);
        if (user == null || user.isBlank() || user.contains(":") || password == null || password.length == 0) {
            throw new Refused("Give a user name without a colon, and a password.");
        }
        return Credentials.user(user, new String(password));
    }
}
