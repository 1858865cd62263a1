package dev.roster.server.trust;

import dev.roster.server.argument.StartRefusedException;
import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.PosixFilePermission;
import java.util.Collections;
import java.util.List;
import java.util.Set;

/** A file with one join token per line and nothing else; it has several only during a rotation. */
public final class JoinTokenFile {

    /** Far more than a few tokens need; avoids reading all of a wrong file. */
    private static final int MAX_BYTES = 1024;

    /** The group may read: mounted secrets belong to root, and to the group of the process. */
    private static final Set<PosixFilePermission> TOO_OPEN = Set.of(PosixFilePermission.OTHERS_READ,
            PosixFilePermission.OTHERS_WRITE, PosixFilePermission.GROUP_WRITE);

    private static final String ANEW = "Copy the file again from another member, or make one for all of them: bin/roster"
            + " join-token (docs/operating/cluster.md).";

    private JoinTokenFile() {}

    /**
     * Reads the tokens. The first issues this member's certificate; all are trusted.
     *
     * @throws StartRefusedException if the file is not there, can't be read, is world-readable, or holds no token
     */
    public static List<JoinToken> read(Path file) {
        String named = "The join token in " + file.toAbsolutePath() + " (roster.cluster.join-token-file) ";
        try {
            if (!Files.isRegularFile(file)) {
                throw new StartRefusedException(
                        "There is no file " + file.toAbsolutePath() + " (roster.cluster.join-token-file).", ANEW);
            }
            if (isTooOpen(file)) {
                throw new StartRefusedException(
                        named + "can be read or changed by other users of this machine: whoever knows it can join the"
                                + " cluster, and read and change everything.",
                        "Let only the server's user read it: chmod 600. If somebody may have seen it, make another one"
                                + " for all members: bin/roster join-token (docs/operating/cluster.md).");
            }
            try (InputStream content = Files.newInputStream(file)) {
                return JoinToken.valuesOf(
                        new String(content.readNBytes(MAX_BYTES), StandardCharsets.ISO_8859_1).lines());
            }
        } catch (IllegalArgumentException e) {
            throw new StartRefusedException(named + e.getMessage() + ".", ANEW);
        } catch (IOException e) {
            throw new StartRefusedException(named + "can't be read: " + e.getClass().getSimpleName() + ".",
                    "Let the server's user, and nobody else, read it: chown and chmod 600.");
        }
    }

    /**
     * Writes a token into a new file that is owner-only from the start.
     *
     * @throws java.nio.file.FileAlreadyExistsException if the file is there
     */
    public static void write(Path file, JoinToken token) throws IOException {
        Files.createDirectories(file.toAbsolutePath().normalize().getParent(), OwnerOnly.directory());
        Files.createFile(file, OwnerOnly.file());
        try (OutputStream out = Files.newOutputStream(file, StandardOpenOption.WRITE, StandardOpenOption.SYNC)) {
            out.write((token.text() + "\n").getBytes(StandardCharsets.US_ASCII));
        }
    }

    private static boolean isTooOpen(Path file) throws IOException {
        return OwnerOnly.isSupported() && !Collections.disjoint(Files.getPosixFilePermissions(file), TOO_OPEN);
    }
}
