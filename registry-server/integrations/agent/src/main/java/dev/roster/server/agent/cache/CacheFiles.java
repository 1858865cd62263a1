package dev.roster.server.agent.cache;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The cache on disk: one file per entry, with its {@link TokenInfo} and the encrypted bytes. The file's timestamp is
 * when a server last confirmed it. Nothing is synced, since a torn file fails to decrypt and is dropped. Not
 * thread-safe.
 */
final class CacheFiles {
    private static final Pattern NAME = Pattern.compile("([0-9a-f]{32})-([0-9a-f]{32})");
    private static final int HEAD_BYTES = 2 * Long.BYTES;

    private final Path directory;

    /** An entry as stored on disk. */
    record Stored(String holder, String slot, TokenInfo terms, ByteBuffer sealed, Instant confirmedAt) {}

    /** Creates the directory, accessible only to its owner. */
    CacheFiles(Path directory) throws IOException {
        this.directory = Files.createDirectories(directory);
        PosixFileAttributeView posix = Files.getFileAttributeView(directory, PosixFileAttributeView.class);
        if (posix != null) {
            posix.setPermissions(PosixFilePermissions.fromString("rwx------"));
        }
    }

    /** Reads all entries, and deletes files that are too short or too large. */
    void readAll(long maxBytes, Consumer<Stored> reader) throws IOException {
        List<Path> all;
        try (Stream<Path> listed = Files.list(directory)) {
            all = listed.toList();
        }
        for (Path file : all) {
            Matcher name = NAME.matcher(file.getFileName().toString());
            if (!name.matches()) {
                continue;
            }
            long size = Files.size(file);
            if (size < HEAD_BYTES || size > maxBytes) {
                Files.delete(file);
                continue;
            }
            ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
            TokenInfo terms = new TokenInfo(bytes.getLong(), bytes.getLong());
            byte[] sealed = new byte[bytes.remaining()];
            bytes.get(sealed);
            reader.accept(new Stored(name.group(1), name.group(2), terms, ByteBuffer.wrap(sealed),
                    Files.getLastModifiedTime(file).toInstant()));
        }
    }

    void write(Stored answer) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(HEAD_BYTES + answer.sealed.remaining()).putLong(answer.terms.rights())
                .putLong(answer.terms.endMillis()).put(answer.sealed.duplicate());
        Path next = Files.write(Files.createDirectories(directory).resolve("next"), bytes.array());
        Files.setLastModifiedTime(next, FileTime.from(answer.confirmedAt));
        Files.move(next, file(answer.holder, answer.slot), StandardCopyOption.ATOMIC_MOVE);
    }

    /** Updates only the confirmation time. */
    void touch(Stored answer) throws IOException {
        Files.setLastModifiedTime(file(answer.holder, answer.slot), FileTime.from(answer.confirmedAt));
    }

    void delete(String holder, String slot) throws IOException {
        Files.deleteIfExists(file(holder, slot));
    }

    private Path file(String holder, String slot) {
        return directory.resolve(holder + "-" + slot);
    }
}
