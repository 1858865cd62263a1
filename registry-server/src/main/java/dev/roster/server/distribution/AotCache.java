package dev.roster.server.distribution;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.zip.CRC32;

/**
 * An AOT cache, and beside it a file with its checksum and the kind of its training. The JVM itself trusts the content
 * of a cache, and crashes on a damaged one.
 */
record AotCache(Path file) {
    private static final int BUFFER_BYTES = 256 * 1024;

    boolean exists() {
        return Files.exists(file);
    }

    /** Whether the file is as it was written. False if it or its checksum cannot be read. */
    boolean isIntact() {
        try {
            return Files.readAllLines(summary()).contains(checksum(file));
        } catch (IOException e) {
            return false;
        }
    }

    boolean wasTrained(Training training) throws IOException {
        return isIntact() && Files.readAllLines(summary()).contains(training.name());
    }

    /** Moves a new cache here. A JVM that uses the previous one keeps it. */
    void replaceBy(Path trained, Training training) throws IOException {
        Files.writeString(summary(), checksum(trained) + "\n" + training.name() + "\n");
        Files.move(trained, file, StandardCopyOption.ATOMIC_MOVE);
    }

    void delete() throws IOException {
        Files.deleteIfExists(file);
        Files.deleteIfExists(summary());
    }

    private Path summary() {
        return file.resolveSibling("start-up.crc32");
    }

    private static String checksum(Path file) throws IOException {
        CRC32 checksum = new CRC32();
        ByteBuffer buffer = ByteBuffer.allocateDirect(BUFFER_BYTES);
        try (FileChannel in = FileChannel.open(file)) {
            while (in.read(buffer.clear()) >= 0) {
                checksum.update(buffer.flip());
            }
        }
        return Long.toHexString(checksum.getValue());
    }
}
