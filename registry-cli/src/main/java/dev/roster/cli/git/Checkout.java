package dev.roster.cli.git;

import dev.roster.api.config.GitFile;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.internal.ArchiveLimits;
import dev.roster.internal.GitBlob;
import dev.roster.internal.Sizes;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/** The working tree of a repository on this machine. */
public final class Checkout {
    /** Enough for the server to see that a file is too large. */
    private static final int MAX_FILE_BYTES = 1024 * 1024 + 1;

    private final Path top;

    private Checkout(Path top) {
        this.top = top;
    }

    /** Returns the checkout that a folder is in. A folder outside any repository is its own top. */
    public static Checkout of(Path folder) throws IOException, Refused {
        if (!Files.isDirectory(folder)) {
            throw new Refused("There is no folder " + folder + ".");
        }
        Path real = folder.toRealPath();
        return new Checkout(Stream.iterate(real, Objects::nonNull, Path::getParent)
                .filter(one -> Files.exists(one.resolve(".git"))).findFirst().orElse(real));
    }

    /** Returns the full id of a commit that is given by that, or by any name in the working folder's repository. */
    static String commitId(String name) throws InterruptedException, Refused {
        return name.matches("[0-9a-f]{40}")
                ? name
                : git(Path.of("."), "rev-parse", "--verify", "--end-of-options", name + "^{commit}").map(String::strip)
                        .orElseThrow(() -> new Refused(ExitCode.USAGE, "The program git finds no commit " + name
                                + " here. Run this in a checkout, or give all 40 digits of the commit's id."));
    }

    /** Returns the output of the program, empty if it fails or is not installed. */
    private static Optional<String> git(Path folder, String... arguments) throws InterruptedException {
        try {
            Process git = new ProcessBuilder(Stream.concat(Stream.of("git"), Stream.of(arguments)).toList())
                    .directory(folder.toFile()).redirectError(ProcessBuilder.Redirect.DISCARD).start();
            String output = new String(git.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            return git.waitFor() == 0 ? Optional.of(output) : Optional.empty();
        } catch (IOException e) {
            return Optional.empty();
        }
    }

    /** Returns a folder of the repository, given by its path from the top. */
    public Path resolve(String folder) {
        return top.resolve(folder);
    }

    /** Zips what a commit of all files would have in a folder. Links are followed within the working tree, as the sync does. */
    public byte[] pack(String folder) throws IOException, InterruptedException, Refused {
        // A checkout without the program git is a fresh one, which has no ignored files.
        Set<Path> ignored = git(top, "ls-files", "-z", "--others", "--ignored", "--exclude-standard", "--directory")
                .stream().flatMap(paths -> Stream.of(paths.split("\0"))).filter(path -> !path.isEmpty())
                .map(top::resolve).collect(Collectors.toSet());
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            Path start = inside(top.resolve(folder));
            if (start != null && Files.isDirectory(start)) {
                pack(zip, start, "", ignored, new HashSet<>());
            }
        }
        if (bytes.size() > ArchiveLimits.MAX_ARCHIVE_BYTES) {
            throw new Refused(top.resolve(folder) + " has more than " + Sizes.text(ArchiveLimits.MAX_ARCHIVE_BYTES)
                    + " when it is packed. Let the namespace follow a folder with only the configuration.");
        }
        return bytes.toByteArray();
    }

    private void pack(ZipOutputStream zip, Path folder, String prefix, Set<Path> ignored, Set<Path> open)
            throws IOException {
        open.add(folder);
        try (DirectoryStream<Path> children = Files.newDirectoryStream(folder,
                child -> !ignored.contains(child) && !String.valueOf(child.getFileName()).startsWith("."))) {
            for (Path child : children) {
                String name = prefix + child.getFileName();
                Path real = inside(child);
                if (real == null || open.contains(real) || Files.exists(real.resolve(".git"))) {
                    zip.putNextEntry(new ZipEntry(name + "/.git"));
                } else if (Files.isDirectory(real)) {
                    pack(zip, real, name + "/", ignored, open);
                } else if (Files.isRegularFile(real)) {
                    zip.putNextEntry(new ZipEntry(name));
                    try (InputStream in = Files.newInputStream(real)) {
                        zip.write(in.readNBytes(MAX_FILE_BYTES));
                    }
                }
            }
        }
        open.remove(folder);
    }

    /** Returns the file that a path leads to, null if a commit would not have it. {@code .git/config} may have credentials. */
    private @Nullable Path inside(Path path) throws IOException {
        if (!Files.exists(path) || (Files.isSymbolicLink(path) && Files.readSymbolicLink(path).isAbsolute())) {
            return null;
        }
        Path real = path.toRealPath();
        return real.startsWith(top) && !real.startsWith(top.resolve(".git")) ? real : null;
    }

    /** Makes all of the changes, or none if a file has other changes that would be lost. */
    public void write(List<GitFile> files) throws IOException, Refused {
        for (GitFile file : files) {
            Path path = top.resolve(file.path()).normalize();
            if (!path.startsWith(top) || Stream.iterate(path, one -> !one.equals(top), Path::getParent)
                    .anyMatch(one -> Files.isSymbolicLink(one) || one.endsWith(".git"))) {
                throw new Refused(file.path() + " is a link, or is not in the working tree " + top + ".");
            }
            String content = file.content();
            if (!has(path, file.replaces())
                    && !has(path, content == null ? null : GitBlob.id(Base64.getDecoder().decode(content)))) {
                throw new Refused(ExitCode.CONFLICT, path + " is not as in the branch that the namespace follows."
                        + " Nothing was written. Pull, and commit or discard your changes of this file.");
            }
        }
        for (GitFile file : files) {
            Path path = top.resolve(file.path());
            if (file.content() == null) {
                Files.deleteIfExists(path);
            } else {
                Files.createDirectories(Objects.requireNonNull(path.getParent()));
                Files.write(path, Base64.getDecoder().decode(file.content()));
            }
        }
    }

    /** On Windows, Git checks text out with other line ends than it stores. */
    private static boolean has(Path file, @Nullable String blob) throws IOException {
        if (!Files.exists(file)) {
            return blob == null;
        }
        String bytes = Files.readString(file, StandardCharsets.ISO_8859_1);
        return Stream.of(bytes, bytes.replace("\r\n", "\n"))
                .anyMatch(one -> GitBlob.id(one.getBytes(StandardCharsets.ISO_8859_1)).equals(blob));
    }
}
