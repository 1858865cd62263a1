package dev.roster.server.security;

import dev.roster.server.file.AtomicFile;
import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.Optional;

/**
 * The file with the first admin's password. Either this class generates it, readable only by the process owner, or the
 * operator supplies it and it is only read. Not thread-safe.
 */
public final class PasswordFile {

    /** Length of a generated password; with {@link #ALPHABET} it has 140 random bits. */
    private static final int PASSWORD_CHARACTERS = 24;

    /** Letters and digits, without those that look like one another. */
    private static final String ALPHABET = "ABCDEFGHJKLMNPQRSTUVWXYZabcdefghijkmnopqrstuvwxyz23456789";

    private final Path path;
    private final boolean ours;
    private final SecureRandom random;

    private PasswordFile(Path path, boolean ours, SecureRandom random) {
        this.path = path;
        this.ours = ours;
        this.random = random;
    }

    /** Returns a file that is filled with a random password on demand, and deleted when that is outdated. */
    public static PasswordFile generated(Path path, SecureRandom random) {
        return new PasswordFile(path, true, random);
    }

    /** Returns a file that the operator has written, such as a mounted secret. */
    public static PasswordFile given(Path path, SecureRandom random) {
        return new PasswordFile(path, false, random);
    }

    public Path path() {
        return path;
    }

    /** Returns the first line, empty if there is no file or nothing in it. */
    Optional<String> read() throws IOException {
        try {
            return Files.readString(path).lines().findFirst().map(String::strip).filter(line -> !line.isEmpty());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    /**
     * A password that is on disk.
     *
     * @param random whether it was just generated and so is unguessable; an existing one may be weak
     */
    record Found(String password, boolean random) {
        @Override
        public String toString() {
            return "Found[***]";
        }
    }

    /** Returns the password, first generating it if the file is a generated one and has none. */
    Found readOrCreate() throws IOException {
        Optional<String> present = read();
        if (present.isPresent()) {
            return new Found(present.get(), false);
        }
        if (!ours) {
            throw new NoSuchFileException(path.toString(), null, "there is no password in it");
        }
        String password = random.ints(PASSWORD_CHARACTERS, 0, ALPHABET.length())
                .collect(StringBuilder::new, (text, i) -> text.append(ALPHABET.charAt(i)), StringBuilder::append)
                .toString();
        write(password);
        return new Found(password, true);
    }

    /** Deletes the file, unless the operator supplied it. */
    void discard() throws IOException {
        if (ours) {
            Files.deleteIfExists(path);
        }
    }

    /** Writes the file atomically and syncs it to disk. */
    private void write(String password) throws IOException {
        AtomicFile.write(path, path.resolveSibling(path.getFileName() + ".new"),
                (password + '\n').getBytes(StandardCharsets.UTF_8), OwnerOnly.file());
    }
}
