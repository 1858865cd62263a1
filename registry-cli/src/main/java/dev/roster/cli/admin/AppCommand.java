package dev.roster.cli.admin;

import dev.roster.api.Page;
import dev.roster.api.security.Application;
import dev.roster.api.security.IssuedToken;
import dev.roster.api.security.Token;
import dev.roster.cli.command.CommandGroup;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Json;
import dev.roster.cli.command.Refused;
import dev.roster.cli.connection.DeletionOptions;
import dev.roster.cli.connection.NamespaceOptions;
import dev.roster.cli.connection.ServerConnection;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.ScopeType;
import tools.jackson.core.type.TypeReference;

/** Registers an application with a running server, and prints what to add to its configuration. */
@Command(name = "app", description = "Creates a token for an application, and prints what to add to its pom.xml and application.yaml.", footer = "%nExample: bin/roster app orders --profiles=production")
public final class AppCommand implements Callable<String>, CommandGroup {
    private static final String NOT_RENEWABLE = "\nWarning: the application cannot renew this token. For one that it can, "
            + "run the command with a name and password instead of a token.";

    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Parameters(paramLabel = "NAME", arity = "0..1", description = "The spring.application.name.")
    private String name = "";

    @Option(names = {"-n",
            "--namespace"}, scope = ScopeType.INHERIT, paramLabel = "NAMESPACE", description = "The application's namespace. Default: that of the context, or default.")
    private @Nullable String givenNamespace;
    private String namespace = "";

    @Option(names = "--profiles", paramLabel = "PROFILES", split = ",", description = "Its Spring profiles, comma-separated; added to the existing ones.")
    private @Nullable List<String> profiles;

    @Option(names = "--secrets", description = "Lets the token read the secrets in the configuration of its namespace.")
    private boolean secrets;

    @Option(names = "--ttl", paramLabel = "TIME", description = "How long the token is valid, such as P90D. Default: a year.")
    private String ttl = "P365D";

    @Option(names = "--renewable-for", paramLabel = "TIME", description = "How long the application may renew it, such as P730D, or P0D for never. Default: three years.")
    private @Nullable String renewableFor;

    @Option(names = "--file", paramLabel = "FILE", description = "Where to write the token. Default: NAME.token.")
    private @Nullable String file;

    @Mixin
    private final DeletionOptions.Confirmations confirmations = new DeletionOptions.Confirmations();

    @Override
    public List<Class<?>> actions() {
        return List.of(RetireCommands.Retire.class, RetireCommands.Undelete.class);
    }

    NamespaceOptions options() {
        return new NamespaceOptions(server, givenNamespace);
    }

    boolean namesANamespace() {
        return givenNamespace != null;
    }

    @Override
    public String call() throws IOException, Refused {
        if (name.isEmpty()) {
            throw new Refused(ExitCode.USAGE, "Missing required parameter: 'NAME'");
        }
        namespace = server.namespace(givenNamespace);
        Path target = Path.of(file == null ? name + ".token" : file).toAbsolutePath();
        if (Files.exists(target)) {
            throw new Refused("The file " + target + " already exists. Remove it, or name another with --file=….");
        }
        if (!Files.isDirectory(target.resolveSibling("."))) {
            throw new Refused(
                    "There is no folder " + target.getParent() + ". Create it, or name another with --file=….");
        }
        String application = AccessCommand.path(namespace) + "/applications/" + AccessCommand.encode(name);
        Set<String> allProfiles = withPresentProfiles();
        Map<String, Object> settings = new HashMap<>();
        settings.put("profiles", profiles == null ? null : allProfiles);
        String notes = (allProfiles.isEmpty()
                ? ""
                : "\nIt reads the items of the profiles " + String.join(", ", allProfiles) + ".") + missingSecrets();
        Map<String, Object> token = new HashMap<>(Map.of("description", name, "ttl", ttl, "secrets", secrets));
        token.put("renewableFor", renewableFor);
        server.call("PUT", application + confirmations.asQuery(), Json.MAPPER.writeValueAsString(settings));
        try (InputStream answer = server.call("POST", application + "/tokens",
                Json.MAPPER.writeValueAsString(token))) {
            IssuedToken issued = Json.MAPPER.readValue(answer.readAllBytes(), IssuedToken.class);
            write(target, issued.secret());
            if (renewableFor == null && issued.token().renewableUntil() == null) {
                notes += NOT_RENEWABLE;
            }
        }
        return """
                The token of %s is in %s. Keep it out of version control.%s

                Add to pom.xml, with the BOMs of Roster and Spring Cloud (docs/start/quickstart.md has a whole pom):

                <dependency>
                    <groupId>dev.roster</groupId>
                    <!-- On Spring Boot 3.5: registry-client-starter-boot3 -->
                    <artifactId>registry-client-starter</artifactId>
                </dependency>

                Add to application.yaml:

                spring:
                  application:
                    name: %s
                  config:
                    import: "optional:roster:"
                roster:
                  client:
                    addresses: %s%s
                    token-file: %s""".formatted(name, target, notes, name, server.addresses(),
                namespace.equals("default") ? "" : "\n    namespace: " + namespace, target);
    }

    /** Running instances may use the present profiles, and the server replaces the list as a whole. */
    private Set<String> withPresentProfiles() throws IOException, Refused {
        Set<String> all = new LinkedHashSet<>();
        AccessCommand
                .all(server, AccessCommand.path(namespace) + "/applications", new TypeReference<Page<Application>>() {})
                .stream().filter(present -> present.name().equals(name))
                .forEach(present -> all.addAll(present.profiles()));
        all.addAll(profiles == null ? List.of() : profiles);
        return all;
    }

    /** Returns a warning if another token of the application reads secrets, and the new one will not. */
    private String missingSecrets() throws IOException, Refused {
        boolean isMissing = !secrets && AccessCommand.all(server, "/api/v1/tokens", new TypeReference<Page<Token>>() {})
                .stream().filter(token -> (namespace + ":" + name).equals(token.application()))
                .anyMatch(token -> token.secrets() || !token.secretNamespaces().isEmpty());
        return isMissing
                ? "\nWarning: another token of " + name + " reads secrets, and this one does not. If it is to replace "
                        + "that one, run the command again with --secrets."
                : "";
    }

    /** Saves a token in a new file that only its owner can read. */
    public static void write(Path file, String secret) throws IOException, Refused {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (UnsupportedOperationException e) {
            Files.createFile(file);
        } catch (FileAlreadyExistsException e) {
            throw new Refused(
                    "The file " + file + " was created meanwhile; the token was not saved. Run the command again.");
        }
        Files.writeString(file, secret + "\n");
    }
}
