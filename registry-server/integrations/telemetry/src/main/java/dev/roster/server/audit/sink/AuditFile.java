package dev.roster.server.audit.sink;

import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermissions;
import org.jspecify.annotations.Nullable;

/**
 * A rolling file with one line per entry, accessible only to the server's user. A full file gets the suffix 1, older
 * ones move up, and the oldest is deleted.
 */
public final class AuditFile implements Transport {
    private static final String OWNER_ONLY = "rw-------";

    private final Path path;
    private final long maxBytes;
    private final int maxFiles;
    private @Nullable OutputStream open;
    private long size;

    /**
     * Creates the transport without opening the file.
     *
     * @param maxBytes the size at which a file is rolled; a single larger entry may exceed it
     * @param maxFiles maximum number of files, including the current one
     */
    public AuditFile(Path path, long maxBytes, int maxFiles) {
        this.path = path.toAbsolutePath().normalize();
        this.maxBytes = maxBytes;
        this.maxFiles = maxFiles;
    }

    /**
     * Creates the file if it is missing, so that a bad path fails at startup.
     *
     * @throws IOException if it can't be written
     */
    public synchronized void prepare() throws IOException {
        try (OutputStream file = open()) {
            file.flush();
        } finally {
            open = null;
        }
    }

    @Override
    public synchronized void send(AuditLine line) throws IOException {
        byte[] bytes = (line.json() + '\n').getBytes(StandardCharsets.US_ASCII);
        try {
            // A log collector may have moved or deleted the file.
            if (open != null && Files.notExists(path)) {
                close();
            }
            OutputStream file = open == null ? open() : open;
            if (size > 0 && size + bytes.length > maxBytes) {
                close();
                rotate();
                file = open();
            }
            file.write(bytes);
            size += bytes.length;
        } catch (IOException e) {
            close();
            throw e;
        }
    }

    private OutputStream open() throws IOException {
        if (Files.notExists(path)) {
            Files.createDirectories(path.getParent(), OwnerOnly.directory());
            Files.createFile(path, OwnerOnly.file());
        } else if (!Files.isRegularFile(path)) {
            throw new FileSystemException(path.toString(), null, "is no file");
        } else if (OwnerOnly.isSupported()) {
            Files.setPosixFilePermissions(path, PosixFilePermissions.fromString(OWNER_ONLY));
        }
        size = Files.size(path);
        OutputStream file = Files.newOutputStream(path, StandardOpenOption.APPEND);
        open = file;
        return file;
    }

    private void rotate() throws IOException {
        for (int number = maxFiles - 1; number >= 1; number--) {
            Path newer = number == 1 ? path : numbered(number - 1);
            if (Files.exists(newer)) {
                Files.move(newer, numbered(number), StandardCopyOption.REPLACE_EXISTING);
            }
        }
        if (maxFiles == 1) {
            Files.delete(path);
        }
    }

    private Path numbered(int number) {
        return path.resolveSibling(path.getFileName() + "." + number);
    }

    @Override
    public synchronized void close() {
        OutputStream file = open;
        open = null;
        if (file != null) {
            try {
                file.close();
            } catch (IOException e) {
                // Writes are unbuffered, so nothing can be lost.
            }
        }
    }

    @Override
    public String toString() {
        return "The file " + path;
    }
}
