package dev.roster.server.trust;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.config.secret.MasterKey;
import dev.roster.server.config.secret.MasterKeyUnavailableException;
import dev.roster.server.file.AtomicFile;
import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * A file of master keys, one per line: the first wraps, the others only unwrap. It is reread whenever a key is needed,
 * which is rare, so it may be changed while the server runs. Thread-safe.
 */
final class MasterKeyFile {

    /** Far more than any realistic number of keys needs. */
    private static final int MAX_BYTES = 16 * 1024;

    private static final Set<PosixFilePermission> TOO_OPEN = Set.of(PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE, PosixFilePermission.GROUP_WRITE);

    private final Path file;
    private final @Nullable SecureRandom random;

    private MasterKeyFile(Path file, @Nullable SecureRandom random) {
        this.file = file;
        this.random = random;
    }

    /**
     * Opens a file that the operator manages.
     *
     * @throws StartRefusedException if it is not there, can't be read, is world-readable, or holds no key
     */
    static MasterKeyFile given(Path file) {
        MasterKeyFile keys = new MasterKeyFile(file, null);
        try {
            var _ = keys.keys();
        } catch (MasterKeyUnavailableException e) {
            throw new StartRefusedException("Master key: " + e.getMessage() + " (roster.secrets.master-key-file).",
                    "Copy the file from another member, readable by the server's user alone (chmod 600); or make one for"
                            + " all of them: bin/roster master-key (docs/operating/encryption-keys.md).");
        }
        return keys;
    }

    /** Returns a file that this member generates on first use. */
    static MasterKeyFile generated(Path file, SecureRandom random) {
        return new MasterKeyFile(file, random);
    }

    /**
     * Returns the keys, one at least.
     *
     * @throws MasterKeyUnavailableException if the file cannot be used
     */
    synchronized List<MasterKey> keys() {
        try {
            if (random != null && !Files.exists(file)) {
                write(List.of(MasterKeys.random(random)));
            }
            return read().stream().map(MasterKeys::valueOf).toList();
        } catch (IllegalArgumentException e) {
            throw new MasterKeyUnavailableException("the master key in " + file + " " + e.getMessage(), null);
        } catch (IOException e) {
            throw new MasterKeyUnavailableException(
                    file + " can't be used: " + e.getClass().getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    /** Prepends a new key, if this member generates the file. */
    synchronized void renew() {
        if (random == null) {
            return;
        }
        var _ = keys();
        try {
            List<String> lines = new ArrayList<>();
            lines.add(MasterKeys.random(random));
            lines.addAll(read());
            write(lines);
        } catch (IOException e) {
            throw new MasterKeyUnavailableException(
                    file + " can't be written: " + e.getClass().getSimpleName() + ": " + e.getMessage(), e);
        }
    }

    /**
     * Replaces a file that its group may write, and others may not use, with an owner-only copy. Changing the mode
     * would fail where the user has changed too.
     */
    static void restrict(Path file) throws IOException {
        if (!OwnerOnly.isSupported() || !Files.isRegularFile(file, LinkOption.NOFOLLOW_LINKS)) {
            return;
        }
        List<PosixFilePermission> excess = Files.getPosixFilePermissions(file).stream().filter(TOO_OPEN::contains)
                .toList();
        if (excess.equals(List.of(PosixFilePermission.GROUP_WRITE)) && Files.size(file) <= MAX_BYTES) {
            AtomicFile.write(file, file.resolveSibling(file.getFileName() + ".tmp"), Files.readAllBytes(file),
                    OwnerOnly.file());
        }
    }

    private List<String> read() throws IOException {
        if (isTooOpen()) {
            throw new IllegalArgumentException(
                    "can be read or changed by other users of this machine: let only the server's user read it (chmod 600)");
        }
        if (Files.size(file) > MAX_BYTES) {
            throw new IllegalArgumentException("is more than " + MAX_BYTES + " bytes long");
        }
        List<String> lines = Files.readString(file, StandardCharsets.ISO_8859_1).lines().map(String::strip)
                .filter(line -> !line.isEmpty()).toList();
        if (lines.isEmpty()) {
            throw new IllegalArgumentException("is empty");
        }
        return lines;
    }

    /** Replaces the file atomically; it is owner-only from the start. */
    private void write(List<String> lines) throws IOException {
        Path next = Files.createTempFile(file.toAbsolutePath().getParent(), file.getFileName() + ".", ".tmp",
                OwnerOnly.file());
        try {
            byte[] bytes = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.US_ASCII);
            Files.write(next, bytes, StandardOpenOption.WRITE, StandardOpenOption.SYNC);
            AtomicFile.rename(next, file);
        } finally {
            Files.deleteIfExists(next);
        }
    }

    private boolean isTooOpen() throws IOException {
        return OwnerOnly.isSupported() && !Collections.disjoint(Files.getPosixFilePermissions(file), TOO_OPEN);
    }
}
