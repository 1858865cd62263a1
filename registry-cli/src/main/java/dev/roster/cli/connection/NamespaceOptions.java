package dev.roster.cli.connection;

import dev.roster.cli.command.Refused;
import java.io.IOException;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options of a command that works in one namespace, which its actions inherit. */
public class NamespaceOptions {
    @Mixin
    public final ServerConnection server;

    @Option(names = {"-n",
            "--namespace"}, paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The namespace. Default: that of the context, or default.")
    private @Nullable String namespace;

    public NamespaceOptions() {
        this(new ServerConnection(), null);
    }

    /** For an action whose group has only the server's options. */
    public NamespaceOptions(ServerConnection server, @Nullable String namespace) {
        this.server = server;
        this.namespace = namespace;
    }

    public final String namespace() throws Refused {
        return server.namespace(namespace);
    }

    /** Returns the path of the namespace in the API. */
    public final String path() throws Refused {
        return "/api/v1/namespaces/" + URLEncoder.encode(namespace(), StandardCharsets.UTF_8);
    }

    /** Connects to the namespace. */
    public final NamespaceApi open() throws IOException, Refused {
        server.warnOfUnusedContext(namespace);
        return new NamespaceApi(server.roster().inNamespace(namespace()), server.address(), server.selectingOptions(),
                server.terminal(), null);
    }
}
