package dev.roster.cli.connection;

import dev.roster.api.security.Identity;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.cli.command.Table;
import dev.roster.client.ApiCall;
import dev.roster.client.ApiOperations;
import dev.roster.client.Credentials;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import java.io.Console;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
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

    @Option(names = "--secrets", description = "Lets an admin's token read the secrets of all namespaces. Without it, a token reads those that its user may read.")
    private boolean secrets;

    @Option(names = "--sso", description = "Signs in at the server's identity provider, in a browser on this machine.")
    private boolean sso;

    @Option(names = "--device", description = "Signs in at the server's identity provider, with a code to enter on any device.")
    private boolean device;

    @Option(names = "--provider-ca-file", paramLabel = "FILE", description = "Trusted CA certificates (PEM) for the identity provider.")
    private @Nullable String providerCaFile;

    @Override
    public String call() throws IOException, InterruptedException, Refused {
        String name = context == null ? server.contextName().orElse("default") : context;
        server.select(name);
        Contexts.Context known = server.contexts().contexts().get(name);
        if (context == null && known != null && Collections.disjoint(known.urls(), server.urls())) {
            throw new Refused("The context " + name + " is for " + known.urls()
                    + ". Name the context to create or replace: 'roster login NAME …'.");
        }
        ProviderSession last = known != null && known.urls().containsAll(server.urls()) ? known.sso() : null;
        boolean otherCredentials = server.hasCredentials() || server.user() != null;
        if (sso || device || (last != null && !otherCredentials)) {
            if (otherCredentials || ttl != null || secrets) {
                throw new Refused(ExitCode.USAGE, "Single sign-on uses the identity provider's tokens. Leave out"
                        + " --user, --password-file, --token-file, --ttl, --secrets and ROSTER_CLI_TOKEN.");
            }
            return singleSignOn(name, last == null ? null : last.client());
        }
        if (providerCaFile != null) {
            throw new Refused(ExitCode.USAGE, "--provider-ca-file needs --sso or --device.");
        }
        server.assumeLastUser();
        Credentials credentials = server.hasCredentials() ? server.credentials() : prompt();
        try {
            ApiOperations api = server.connect(credentials).api();
            Identity identity = api.ask(ApiCall.get("/identity"), Identity.class);
            String user = identity.name();
            String signedIn = signedIn(user, name);
            if (credentials instanceof Credentials.Token token && ttl == null && !secrets) {
                save(name, token.secret(), false, null, null);
                return signedIn;
            }
            IssuedToken issued = api.ask(ApiCall.post("/tokens").body(tokenRequest(identity, credentials)),
                    IssuedToken.class);
            save(name, issued.secret(), true, credentials instanceof Credentials.Token ? null : user, null);
            return signedIn + " Its token expires at " + Table.cell(issued.token().expiresAt()) + ".";
        } catch (RosterException e) {
            throw server.failure(e);
        }
    }

    /** Asks for the caller's own right to read secrets, and with {@code --secrets} for more, which the server may deny. */
    private TokenRequest tokenRequest(Identity caller, Credentials credentials) throws Refused {
        boolean everywhere = caller.secrets()
                || (secrets && caller.everywhere() == Role.ADMIN && !(credentials instanceof Credentials.Token));
        List<String> namespaces = new ArrayList<>(caller.secretNamespaces());
        if (secrets) {
            namespaces.add(namespace());
        }
        return new TokenRequest("Command line", null, ttl, everywhere, everywhere ? null : namespaces, null);
    }

    private String singleSignOn(String name, ProviderSession.@Nullable Client last)
            throws IOException, InterruptedException, Refused {
        ProviderSession.Tokens tokens = SingleSignOn.signIn(server, device || (!sso && last != null && last.device()),
                providerCaFile == null && last != null ? last.caFile() : absolute(providerCaFile));
        String user;
        try {
            user = server.connect(Credentials.token(tokens.bearer())).api()
                    .ask(ApiCall.get("/identity"), Identity.class).name();
        } catch (RosterException e) {
            if (e instanceof RosterRejectedException rejected && rejected.is("unauthenticated")
                    && !Failures.isBlocked(rejected.problem())) {
                throw new Refused("The server rejects the identity provider's token. "
                        + Failures.describe(rejected.problem())
                        + " Its log has the reason; the token needs the same audience and claims as the console's.");
            }
            throw server.failure(e);
        }
        ProviderSession session = tokens.session();
        save(name, tokens.bearer(), false, null, session);
        return signedIn(user, name) + (session.refreshToken().isEmpty()
                ? " The login expires at " + Instant.ofEpochSecond(session.expiresAt())
                        + ", because there is no refresh"
                        + " token. Most providers issue one for offline_access in roster.security.oidc.cli.scope."
                : "");
    }

    private String signedIn(String user, String name) throws Refused {
        return "Signed in as " + user + ". The current context is " + name + ", with namespace " + namespace() + ".";
    }

    private void save(String name, String token, boolean issued, @Nullable String user,
            @Nullable ProviderSession session)
            throws IOException, InterruptedException, Refused {
        var saved = new Contexts.Context(server.urls(), token, issued, absolute(server.caFile()), namespace(), user,
                session);
        Contexts.update(server.terminal(), all -> all.with(name, saved));
    }

    private static @Nullable String absolute(@Nullable String file) {
        return file == null ? null : Path.of(file).toAbsolutePath().toString();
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
