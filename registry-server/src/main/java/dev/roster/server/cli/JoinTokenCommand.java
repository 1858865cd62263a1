package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.server.trust.ClusterAuthority;
import dev.roster.server.trust.JoinToken;
import dev.roster.server.trust.JoinTokenFile;
import java.io.IOException;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes the join token of a cluster. */
@Command(name = "join-token", description = "Creates the join token that cluster members authenticate each other with.", footer = "%nExample: bin/roster join-token /etc/roster/join-token")
final class JoinTokenCommand implements Callable<String> {

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file to create. Default: join-token.")
    private Path file = Path.of("join-token");

    private final SecureRandom random;

    JoinTokenCommand(SecureRandom random) {
        this.random = random;
    }

    /** Never prints the token. */
    @Override
    public String call() throws IOException, Refused {
        JoinToken token = JoinToken.random(random);
        try {
            JoinTokenFile.write(file, token);
        } catch (FileAlreadyExistsException e) {
            throw new Refused(
                    file + " already exists, and was not changed: members that use it would reject a member that"
                            + " has another token. Give another name, or remove it first.");
        }
        return """
                %s holds the join token of a new cluster (authority '%s').
                Copy it to every member, readable by the server's user alone, and start them with
                  --roster.cluster.join-token-file=%s
                Whoever has it can join the cluster, and read and change everything: docs/operating/cluster.md."""
                .formatted(file, ClusterAuthority.of(token), file.toAbsolutePath().normalize());
    }
}
