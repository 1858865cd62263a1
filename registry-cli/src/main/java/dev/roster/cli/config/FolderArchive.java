package dev.roster.cli.config;

import dev.roster.cli.command.Refused;
import dev.roster.internal.ArchiveLimits;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileSystemLoopException;
import java.nio.file.FileVisitOption;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Zips a folder for the server, in path order. Skips hidden folders, such as {@code .git}, the output of builds, and hidden files other than
 * export metadata. Follows symbolic links only to visible files and folders inside it.
 */
final class FolderArchive {
    private static final Set<String> DESCRIPTIONS = Set.of(".roster.yml", ".metadata.yml", ".meta.yml");

    /** The folders that builds fill, with the files beside them that tell so. */
    private static final Map<String, List<String>> BUILD_FILES = Map.of("target", List.of("pom.xml"), "build",
            List.of("build.gradle", "build.gradle.kts"), "node_modules", List.of("package.json"));

    private FolderArchive() {}

    static byte[] pack(Path folder) throws IOException, Refused {
        Map<String, Path> files = new TreeMap<>();
        Path link = collect(folder, files);
        if (link != null) {
            throw new Refused(link + " is a symbolic link that is circular or has no visible target in "
                    + folder + ". Put a copy in its place.");
        }
        if (files.size() > ArchiveLimits.MAX_ENTRIES) {
            throw new Refused(folder + " has more than " + ArchiveLimits.MAX_ENTRIES
                    + " files. Import it in parts.");
        }
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            for (Map.Entry<String, Path> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                Files.copy(file.getValue(), zip);
                zip.closeEntry();
                if (bytes.size() > ArchiveLimits.MAX_ARCHIVE_BYTES) {
                    throw new Refused(folder + " has more than " + ArchiveLimits.MAX_ARCHIVE_BYTES
                            + " bytes when it is packed. Import it in parts.");
                }
            }
        }
        return bytes.toByteArray();
    }

    /** Zips files by their names. */
    static byte[] pack(Map<String, byte[]> files) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            for (Map.Entry<String, byte[]> file : files.entrySet()) {
                zip.putNextEntry(new ZipEntry(file.getKey()));
                zip.write(file.getValue());
            }
        }
        return bytes.toByteArray();
    }

    /** Returns the bytes of a file that may be an archive. */
    static byte[] read(Path file) throws IOException, Refused {
        if (!Files.isRegularFile(file)) {
            throw new Refused("There is no file or folder " + file + ".");
        }
        if (Files.size(file) > ArchiveLimits.MAX_ARCHIVE_BYTES) {
            throw new Refused(
                    file + " has more than " + ArchiveLimits.MAX_ARCHIVE_BYTES + " bytes. Import it in parts.");
        }
        return Files.readAllBytes(file);
    }

    static Path parent(Path file) {
        Path absolute = file.toAbsolutePath().normalize();
        return Objects.requireNonNullElse(absolute.getParent(), absolute);
    }

    /** Returns the path of a folder from the top of its Git repository, or else from the working folder if it is in it. */
    static String location(Path folder) {
        Path absolute = folder.toAbsolutePath().normalize();
        Path top = Stream.iterate(absolute, Objects::nonNull, Path::getParent)
                .filter(one -> Files.exists(one.resolve(".git"))).findFirst()
                .orElse(Path.of("").toAbsolutePath());
        Path path = absolute.startsWith(top) ? top.relativize(absolute) : absolute;
        return path.toString().isEmpty() ? "." : path.toString().replace('\\', '/');
    }

    /** Returns the first symbolic link that cannot be followed, null if there is none. */
    private static @Nullable Path collect(Path folder, Map<String, Path> files) throws IOException {
        List<Path> links = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes) throws IOException {
                if (!visited.equals(folder) && (isHidden(visited) || isBuildOutput(visited))) {
                    return FileVisitResult.SKIP_SUBTREE;
                }
                return leadsOut(folder, visited) ? reject(visited) : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFileFailed(Path file, IOException e) throws IOException {
                if (e instanceof FileSystemLoopException) {
                    return isHidden(file) ? FileVisitResult.CONTINUE : reject(file);
                }
                throw e;
            }

            private FileVisitResult reject(Path link) {
                links.add(link);
                return FileVisitResult.TERMINATE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
                if (isHidden(file) && !DESCRIPTIONS.contains(folder.relativize(file).toString())) {
                    return FileVisitResult.CONTINUE;
                }
                if (attributes.isSymbolicLink() || leadsOut(folder, file)) {
                    return reject(file);
                }
                if (attributes.isRegularFile()) {
                    files.put(folder.relativize(file).toString().replace('\\', '/'), file);
                }
                return files.size() > ArchiveLimits.MAX_ENTRIES ? FileVisitResult.TERMINATE : FileVisitResult.CONTINUE;
            }
        });
        return links.isEmpty() ? null : links.get(0);
    }

    /** Hidden targets count as outside: {@code .git/config} may have credentials. */
    private static boolean leadsOut(Path folder, Path path) throws IOException {
        if (!Files.isSymbolicLink(path)) {
            return false;
        }
        Path root = folder.toRealPath();
        Path target = path.toRealPath();
        return !target.startsWith(root)
                || StreamSupport.stream(root.relativize(target).spliterator(), false).anyMatch(FolderArchive::isHidden);
    }

    private static boolean isBuildOutput(Path folder) {
        return BUILD_FILES.getOrDefault(String.valueOf(folder.getFileName()), List.of()).stream()
                .anyMatch(file -> Files.exists(folder.resolveSibling(file)));
    }

    private static boolean isHidden(Path path) {
        return String.valueOf(path.getFileName()).startsWith(".");
    }
}
