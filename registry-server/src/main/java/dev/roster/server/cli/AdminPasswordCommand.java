package dev.roster.server.cli;

import dev.roster.cli.command.Refused;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Prints the admin password file, for the image, which has no other program. The caller could read it anyway. */
@Command(name = "admin-password", description = "Prints the password that this member generated for the first admin.", footer = "%nExample: bin/roster admin-password --roster.data-dir=/var/lib/roster")
final class AdminPasswordCommand implements Callable<String> {

    @Mixin
    private final DataDirectoryOption directory = new DataDirectoryOption();

    @Override
    public String call() throws IOException, Refused {
        Path file = directory.path.resolve("admin-password");
        if (!Files.isRegularFile(file)) {
            throw new Refused("There is no file " + file
                    + ". Another member created the admin, or the password was given or changed.");
        }
        return Files.readString(file).strip();
    }
}
