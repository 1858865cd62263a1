package dev.roster.cli.git;

import dev.roster.api.config.GitFile;
import dev.roster.cli.command.ExitCode;
import dev.roster.cli.command.Refused;
import dev.roster.internal.GitBlob;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The working tree of a repository on this machine. */
public final class Checkout {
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
