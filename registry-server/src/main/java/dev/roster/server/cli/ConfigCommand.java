package dev.roster.server.cli;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.ScopeType;

/** The options that {@link ConfigExportCommand} and {@link ConfigImportCommand} share: server and namespace. */
@Command(name = "config", description = "Imports, exports, promotes and purges the configuration of a running server.", footer = ConfigExportCommand.EXAMPLE)
final class ConfigCommand {
    @Mixin
    final ServerConnection server = new ServerConnection();

    @Option(names = "--namespace", paramLabel = "NAME", scope = ScopeType.INHERIT, description = "The namespace. Default: default.")
    private String namespace = "default";

    String namespace() {
        return namespace;
    }

    /** Returns the path of the namespace in the API. */
    String path() {
        return "/api/v1/namespaces/" + URLEncoder.encode(namespace, StandardCharsets.UTF_8);
    }
}
