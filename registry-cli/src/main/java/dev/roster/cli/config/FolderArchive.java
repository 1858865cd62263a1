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
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.StreamSupport;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * Zips a folder for an import, in path order. Skips hidden folders, such as {@code .git}, and hidden files other than
 * export metadata. Follows symbolic links only to visible files and folders inside it.
 */
final class FolderArchive {
    private static final Set<String> DESCRIPTIONS = Set.of(".roster.yml", ".metadata.yml", ".meta.yml");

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

    /** Zips a single file, to preserve its name. */
    static byte[] pack(Path file, byte[] content) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (ZipOutputStream zip = new ZipOutputStream(bytes, StandardCharsets.UTF_8)) {
            zip.putNextEntry(new ZipEntry(String.valueOf(file.getFileName())));
            zip.write(content);
            zip.closeEntry();
        }
        return bytes.toByteArray();
    }

    /** Returns the first symbolic link that cannot be followed, null if there is none. */
    private static @Nullable Path collect(Path folder, Map<String, Path> files) throws IOException {
        List<Path> links = new ArrayList<>();
        Files.walkFileTree(folder, Set.of(FileVisitOption.FOLLOW_LINKS), Integer.MAX_VALUE, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path visited, BasicFileAttributes attributes) throws IOException {
                boolean hidden = !visited.equals(folder) && isHidden(visited);
                if (hidden) {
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

    private static boolean isHidden(Path path) {
        return String.valueOf(path.getFileName()).startsWith(".");
    }
}
