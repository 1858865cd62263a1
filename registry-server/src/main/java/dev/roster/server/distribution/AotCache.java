package dev.roster.server.distribution;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.zip.CRC32;

/**
 * An AOT cache, and beside it a file that says what it was made for: its checksum, the JVM and jar, and the kind of
 * training. The JVM itself trusts the content of a cache, and crashes on a damaged one.
 */
record AotCache(Path jar) {
    private static final int BUFFER_BYTES = 256 * 1024;

    Path file() {
        return jar.resolveSibling("start-up.aot");
    }

    boolean exists() {
        return Files.exists(file());
    }

    /** Returns why this JVM cannot use the cache, as the end of a sentence about its file. */
    Optional<String> defect() {
        try {
            List<String> summary = Files.readAllLines(summary());
            if (!summary.contains(checksum(file()))) {
                return Optional.of("is damaged");
            }
            return summary.contains(program())
                    ? Optional.empty()
                    : Optional.of("was made for another Java, or for jars with other modification times");
        } catch (IOException e) {
            return Optional.of("cannot be verified (" + e + ")");
        }
    }

    boolean wasTrained(Training training) throws IOException {
        return defect().isEmpty() && Files.readAllLines(summary()).contains(training.name());
    }

    /** Moves a new cache here. A JVM that uses the previous one keeps it. */
    void replaceBy(Path trained, Training training) throws IOException {
        Files.write(summary(), List.of(checksum(trained), program(), training.name()));
        Files.move(trained, file(), StandardCopyOption.ATOMIC_MOVE);
    }

    private Path summary() {
        return jar.resolveSibling("start-up.crc32");
    }

    private String program() throws IOException {
        return System.getProperty("java.vm.vendor") + " " + System.getProperty("java.vm.version") + " "
                + Files.getLastModifiedTime(jar).to(TimeUnit.SECONDS);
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
