package dev.roster.server.store.raft.disk;

import dev.roster.server.file.AtomicFile;
import dev.roster.server.file.OwnerOnly;
import dev.roster.server.store.DataVersion;
import dev.roster.server.store.raft.MemberStartException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The data directory of one member, bound to it permanently. {@code member} records the member's name and the data
 * version of its state; {@code raft} holds the log, the snapshots and the votes. The caller must ensure that no other
 * process uses the directory.
 */
public final class MemberDirectory {

    /** The name of the Raft group, with which the names of its files begin. */
    public static final String GROUP = "roster";

    /** Small segments: the log is compacted by segment, and Atomix zeroes part of a segment when it truncates. */
    public static final int SEGMENT_BYTES = 16 * 1024 * 1024;

    private static final String RAFT = "raft";
    private static final String OWNER = "member";
    private static final String MEMBER = "member=";
    private static final Pattern FORMAT_LINE = Pattern.compile("format=([1-9][0-9]{0,8})\n");
    private static final Pattern MEMBER_LINE = Pattern.compile("\n" + MEMBER + "(\\p{Graph}+)\n");

    private final Path root;
    private final String member;

    private MemberDirectory(Path root, String member) {
        this.root = root;
        this.member = member;
    }

    /**
     * Opens the directory, making it when it does not exist.
     *
     * @param known the newest data version that this program can read
     * @throws MemberStartException if it belongs to another member, is of a newer version, damaged or read-only
     */
    public static MemberDirectory open(Path root, String member, DataVersion known) {
        try {
            makeOwnerOnly(root);
            MemberDirectory directory = new MemberDirectory(root, member);
            directory.checkOwner(known);
            makeOwnerOnly(directory.raft());
            return directory;
        } catch (UncheckedIOException e) {
            throw unusable(root, causeOf(e));
        } catch (IOException e) {
            throw unusable(root, e);
        }
    }

    public static IOException causeOf(UncheckedIOException e) {
        return Objects.requireNonNull(e.getCause());
    }

    /**
     * Returns the name of the member whose state is in a directory.
     *
     * @throws MemberStartException if there is none
     */
    public static String memberOf(Path root) {
        try {
            Path owner = root.resolve(OWNER);
            if (Files.exists(owner) && Files.exists(root.resolve(RAFT))) {
                return memberIn(owner, read(owner));
            }
        } catch (IOException e) {
            throw unusable(root, e);
        }
        throw new MemberStartException("The directory " + root + " has no data of a member.",
                "Give the data directory of a member that has run with --roster.data-dir.");
    }

    /** Decodes leniently, since invalid UTF-8 is damage and no I/O error. */
    private static String read(Path owner) throws IOException {
        return new String(Files.readAllBytes(owner), StandardCharsets.UTF_8);
    }

    private static String memberIn(Path owner, String content) {
        Matcher name = MEMBER_LINE.matcher(content);
        if (!FORMAT_LINE.matcher(content).lookingAt() || !name.find()) {
            throw damaged(owner);
        }
        return name.group(1);
    }

    private static MemberStartException damaged(Path owner) {
        return new MemberStartException("The file " + owner + ", which holds the member's name, is damaged.",
                MemberStartException.TAKE_STATE_ANEW);
    }

    public static MemberStartException unusable(Path directory, IOException cause) {
        return new MemberStartException(
                "The data directory " + directory + " can't be used: " + cause.getClass().getSimpleName() + ": "
                        + cause.getMessage() + ".",
                "Make it a directory that this user may write, or give another with roster.data-dir.", cause);
    }

    /** Returns where log, snapshots and votes are kept. */
    public Path raft() {
        return root.resolve(RAFT);
    }

    private static void makeOwnerOnly(Path directory) throws IOException {
        if (!Files.isDirectory(directory)) {
            Files.createDirectories(directory, OwnerOnly.directory());
        }
    }

    /** Records that data of a version may exist from now on; older programs then refuse to open the directory. */
    void note(DataVersion version) {
        writeSynced(owner(), contentOf(version).getBytes(StandardCharsets.UTF_8));
    }

    private Path owner() {
        return root.resolve(OWNER);
    }

    private String contentOf(DataVersion version) {
        return "format=" + version + "\n" + MEMBER + member + "\n";
    }

    private void checkOwner(DataVersion known) throws IOException {
        if (!Files.exists(owner())) {
            note(DataVersion.FIRST);
            return;
        }
        String found = read(owner());
        if (IntStream.rangeClosed(1, known.number()).mapToObj(DataVersion::new).map(this::contentOf)
                .anyMatch(found::equals)) {
            return;
        }
        Matcher format = FORMAT_LINE.matcher(found);
        if (format.lookingAt() && Integer.parseInt(format.group(1)) > known.number()) {
            throw new MemberStartException(
                    "The data directory " + root + " was written by another version: "
                            + found.strip().lines().toList() + ".",
                    "Start the version that wrote it, or give another directory with roster.data-dir.");
        }
        if (memberIn(owner(), found).equals(member)) {
            throw damaged(owner());
        }
        throw new MemberStartException(
                "The data directory " + root + " belongs to another member: " + found.strip().lines().toList()
                        + ", this is " + member + ".",
                "Set roster.cluster.member to that name, or give another directory with roster.data-dir.");
    }

    /** Writes a small file so that after a crash either the old or the whole new content is there. */
    public static void writeSynced(Path file, byte[] content) {
        try {
            AtomicFile.write(file, file.resolveSibling(file.getFileName() + ".tmp"), content);
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file, e);
        }
    }

    /** Makes renames and new files within a directory durable. */
    public static void syncDirectory(@Nullable Path directory) {
        if (directory != null) {
            try {
                AtomicFile.syncDirectory(directory);
            } catch (IOException e) {
                throw new UncheckedIOException("cannot sync " + directory, e);
            }
        }
    }
}
