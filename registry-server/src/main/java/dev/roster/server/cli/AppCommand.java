package dev.roster.server.cli;

import dev.roster.api.security.IssuedToken;
import dev.roster.server.cli.OperatorCommand.Refused;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Registers an application with a running server, and prints what to add to its configuration. */
@Command(name = "app", description = "Makes a token for an application, and says what to add to its pom.xml and application.yaml.", footer = "%nExample: bin/roster app orders --profiles=production")
final class AppCommand implements Callable<String> {
    @Mixin
    private final ServerConnection server = new ServerConnection();

    @Parameters(paramLabel = "NAME", description = "The spring.application.name.")
    private String name = "";

    @Option(names = "--namespace", paramLabel = "NAMESPACE", description = "Where its service is; default if none is given.")
    private String namespace = "default";

    @Option(names = "--profiles", paramLabel = "PROFILES", split = ",", description = "Under which it runs, with commas between them.")
    private @Nullable List<String> profiles;

    @Option(names = "--ttl", paramLabel = "TIME", description = "How long the token is valid, such as P90D; a year if nothing is given.")
    private String ttl = "P365D";

    @Option(names = "--renewable-for", paramLabel = "TIME", description = "How long the application may renew it, such as P730D; never if nothing is given.")
    private @Nullable String renewableFor;

    @Option(names = "--file", paramLabel = "FILE", description = "Where to write the token; NAME.token if nothing is given.")
    private @Nullable String file;

    @Override
    public String call() throws IOException, Refused {
        Path target = Path.of(file == null ? name + ".token" : file).toAbsolutePath();
        if (Files.exists(target)) {
            throw new Refused("There is a file " + target + " already. Remove it, or name another with --file=….");
        }
        if (!Files.isDirectory(target.resolveSibling("."))) {
            throw new Refused("There is no folder " + target.getParent() + ". Make it, or name another with --file=….");
        }
        String application = AccessCommand.path(namespace) + "/applications/" + AccessCommand.encode(name);
        Map<String, Object> settings = new HashMap<>();
        settings.put("profiles", profiles);
        Map<String, Object> token = new HashMap<>(Map.of("description", name, "ttl", ttl));
        token.put("renewableFor", renewableFor);
        try (InputStream _ = server.call("PUT", application, AccessCommand.JSON.writeValueAsString(settings));
                InputStream answer = server.call("POST", application + "/tokens",
                        AccessCommand.JSON.writeValueAsString(token))) {
            write(target, AccessCommand.JSON.readValue(answer.readAllBytes(), IssuedToken.class).secret());
        }
        return """
                The token of %s is in %s. Keep it out of version control.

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
                    token-file: %s""".formatted(name, target, name, server.address(),
                namespace.equals("default") ? "" : "\n    namespace: " + namespace, target);
    }

    /** Creates the file with owner-only permissions from the start. */
    private static void write(Path file, String secret) throws IOException, Refused {
        try {
            Files.createFile(file, PosixFilePermissions.asFileAttribute(PosixFilePermissions.fromString("rw-------")));
        } catch (UnsupportedOperationException e) {
            Files.createFile(file);
        } catch (FileAlreadyExistsException e) {
            throw new Refused("There is a file " + file + " by now; the token is lost. Ask again.");
        }
        Files.writeString(file, secret + "\n");
    }
}
