package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import dev.roster.client.ApiCall;
import dev.roster.client.Credentials;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import java.io.IOException;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** Ends what {@link LoginCommand} began. */
@Command(name = "logout", description = "Removes a context, and revokes its token if 'login' created it.", footer = "%nExample: bin/roster logout production")
public final class LogoutCommand implements Callable<String> {
    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Parameters(paramLabel = "CONTEXT", arity = "0..1", description = "Its name. Default: the current context.")
    private @Nullable String context;

    @Override
    public String call() throws IOException, InterruptedException, Refused {
        String name = context == null
                ? server.contextName().orElseThrow(() -> new Refused("There is no current context."))
                : context;
        Contexts.Context found = server.contexts().get(name);
        server.select(name);
        if (!found.urls().containsAll(server.urls())) {
            throw new Refused(
                    "The context " + name + " is for " + found.urls() + ". Leave out --url and ROSTER_CLI_URL.");
        }
        // Another command may have refreshed the tokens meanwhile.
        Contexts.Context latest = Contexts.update(server.terminal(), all -> all.without(name)).before().get(name);
        String removed = "Removed the context " + name + ". ";
        if (latest.sso() != null) {
            try {
                return removed + latest.sso().revoke(latest.token());
            } catch (ProviderFailure | Refused e) {
                throw new Refused(removed + "Its tokens may still be valid; end the session at the identity provider. "
                        + e.getMessage());
            }
        }
        if (!found.issued()) {
            return removed + "Its token was not created by 'login', and stays valid.";
        }
        try {
            server.connect(Credentials.token(found.token())).api().tell(ApiCall.delete("/tokens/current"));
        } catch (RosterException e) {
            if (!(e instanceof RosterRejectedException rejected && rejected.is("unauthenticated"))) {
                throw new Refused(removed + "Its token may still be valid; revoke it in the console. "
                        + server.failure(e).getMessage());
            }
        }
        return removed + "Its token is no longer valid.";
    }
}
