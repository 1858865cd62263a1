package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import dev.roster.server.file.OwnerOnly;
import dev.roster.server.trust.MasterKeys;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileAlreadyExistsException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** Makes a master key for the members of a cluster. */
@Command(name = "master-key", description = "Creates the master key that protects configuration secrets.", footer = "%nExample: bin/roster master-key /etc/roster/master-key")
final class MasterKeyCommand implements Callable<String> {

    @Parameters(arity = "0..1", paramLabel = "FILE", description = "The file to create. Default: master-key.")
    private Path file = Path.of("master-key");

    private final SecureRandom random;

    MasterKeyCommand(SecureRandom random) {
        this.random = random;
    }

    /** Never prints the key. */
    @Override
    public String call() throws IOException, Refused {
        String key = MasterKeys.random(random);
        try {
            Files.createFile(file, OwnerOnly.file());
        } catch (FileAlreadyExistsException e) {
            throw new Refused(
                    file + " already exists, and was not changed: without the key in it nobody"
                            + " can read the secrets that it protects. Give another name.");
        }
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE, StandardOpenOption.SYNC)) {
            out.write((key + "\n").getBytes(StandardCharsets.US_ASCII));
        }
        return """
                %s holds a new master key (%s).
                Copy it to every member, readable by the server's user alone, and name it there in
                  --roster.secrets.master-key-file=%s
                Keep a copy apart from the backups: without it nobody can read the secrets in them.
                How to replace a master key: docs/operating/encryption-keys.md."""
                .formatted(file, MasterKeys.valueOf(key).id(), file.toAbsolutePath().normalize());
    }
}
