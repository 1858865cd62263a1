package dev.roster.cli.admin;

import dev.roster.cli.command.Refused;
import dev.roster.internal.DecodedText;
import dev.roster.internal.MalformedTextException;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/** Reads manifests and their secrets from disk. */
public final class ManifestFolder {

    /** The server accepts no larger request. */
    private static final int MAX_BYTES = 2 * 1024 * 1024;
    private static final Pattern MANIFEST = Pattern.compile("(?i).*\\.(ya?ml|json)");

    private int left = MAX_BYTES;

    /** Returns the text of a file, of the manifests below a folder, or of standard input for {@code -}. */
    @SuppressWarnings("MixedMutabilityReturnType")
    Map<String, String> manifests(Path source) throws IOException, Refused {
        if (source.toString().equals("-")) {
            return Map.of("(standard input)", read(source, System.in));
        }
        if (!Files.exists(source)) {
            throw new Refused("There is no file or folder " + source + ".");
        }
        Map<String, String> texts = new TreeMap<>();
        for (Path file : Files.isDirectory(source) ? list(source) : List.of(source)) {
            texts.put(file.toString(), read(file));
        }
        if (texts.isEmpty()) {
            throw new Refused(source + " has no .yaml, .yml or .json file.");
        }
        return texts;
    }

    /** Returns the files of a folder by name, without their final line break. */
    Map<String, String> secrets(Path folder) throws IOException, Refused {
        Map<String, String> secrets = new TreeMap<>();
        for (Path file : Files.isDirectory(folder) ? visibleFiles(folder, 1) : List.<Path>of()) {
            secrets.put(folder.relativize(file).toString(), read(file).replaceFirst("[\\r\\n]+\\z", ""));
        }
        if (secrets.isEmpty()) {
            throw new Refused("--secrets=" + folder + " must be a folder with a file for each secret.");
        }
        return secrets;
    }

    public static List<Path> list(Path folder) throws IOException {
        return visibleFiles(folder, Integer.MAX_VALUE).stream()
                .filter(file -> MANIFEST.matcher(file.toString()).matches()).toList();
    }

    /** Follows links and skips hidden names, so that it finds each file of a mounted ConfigMap once. */
    private static List<Path> visibleFiles(Path folder, int depth) throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), depth, new SimpleFileVisitor<>() {

            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                return isHidden(directory) && !directory.equals(folder)
                        ? FileVisitResult.SKIP_SUBTREE
                        : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                // A broken link is kept, and fails when read: skipping it could prune its objects.
                if (!isHidden(file) && !attributes.isDirectory()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }

    private static boolean isHidden(Path path) {
        return String.valueOf(path.getFileName()).startsWith(".");
    }

    private String read(Path file) throws IOException, Refused {
        try (InputStream input = Files.newInputStream(file)) {
            return read(file, input);
        }
    }

    private String read(Path name, InputStream input) throws IOException, Refused {
        byte[] bytes = input.readNBytes(left + 1);
        left -= bytes.length;
        if (left < 0) {
            throw new Refused("With " + name + " the files exceed 2 MiB. Split them into several sets.");
        }
        try {
            return DecodedText.of(bytes, null).text();
        } catch (MalformedTextException e) {
            throw new Refused(name + " " + e.getMessage() + ".");
        }
    }
}
