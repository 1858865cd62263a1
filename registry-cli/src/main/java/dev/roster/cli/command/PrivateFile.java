package dev.roster.cli.command;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;

/** Writes files that only their owner can read, whole or not at all. */
public final class PrivateFile {
    private PrivateFile() {}

    /** The content of a file. */
    public interface Content {
        void writeTo(OutputStream out) throws IOException, Refused;
    }

    /** Creates or replaces a file. */
    public static void write(Path file, Content content) throws IOException, Refused {
        Path target = file.toAbsolutePath().normalize();
        // A temporary file has these permissions from the start.
        Path written = Files.createTempFile(target.getParent(), target.getFileName() + ".", ".tmp");
        try {
            try (FileChannel channel = FileChannel.open(written, StandardOpenOption.WRITE)) {
                content.writeTo(Channels.newOutputStream(channel));
                channel.force(true);
            }
            Files.move(written, target, StandardCopyOption.ATOMIC_MOVE, StandardCopyOption.REPLACE_EXISTING);
        } finally {
            Files.deleteIfExists(written);
        }
    }
}
