package dev.roster.server.backup.schedule;

import dev.roster.server.file.AtomicFile;
import dev.roster.server.file.OwnerOnly;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Storage in a local folder, created on first use. Folder and files are accessible only to their owner. */
public final class FolderStorage implements Storage {
    private final Path folder;
    private final Disk disk;

    public FolderStorage(Path folder, Disk disk) {
        this.folder = folder.toAbsolutePath().normalize();
        this.disk = disk;
    }

    @Override
    public String location() {
        return folder.toString();
    }

    @Override
    @SuppressWarnings("MixedMutabilityReturnType")
    public List<StoredFile> list(String prefix) throws IOException {
        List<StoredFile> files = new ArrayList<>();
        try (DirectoryStream<Path> entries = Files.newDirectoryStream(folder, prefix + "*")) {
            for (Path entry : entries) {
                describe(entry).ifPresent(files::add);
                if (files.size() > MAX_FILES) {
                    throw new IOException(
                            folder + " has more than " + MAX_FILES + " files of backups. Use another folder");
                }
            }
        } catch (NoSuchFileException e) {
            return List.of();
        } catch (DirectoryIteratorException e) {
            throw new IOException(folder + " can't be read: " + e.getMessage(), e);
        }
        return files;
    }

    /** Empty for folders and links, which Roster does not create, and for files that were just deleted. */
    private static Optional<StoredFile> describe(Path entry) throws IOException {
        try {
            BasicFileAttributes file = Files.readAttributes(entry, BasicFileAttributes.class,
                    LinkOption.NOFOLLOW_LINKS);
            return Optional.of(new StoredFile(String.valueOf(entry.getFileName()), file.size(),
                    file.lastModifiedTime().toInstant())).filter(_ -> file.isRegularFile());
        } catch (NoSuchFileException e) {
            return Optional.empty();
        }
    }

    @Override
    public void put(String name, Path source) throws IOException {
        Files.createDirectories(folder, OwnerOnly.directory());
        disk.requireRoom(folder, Files.size(source));
        Path partial = folder.resolve(name + PARTIAL);
        try {
            Files.deleteIfExists(partial);
            try (OutputStream output = Channels.newOutputStream(Files.newByteChannel(partial,
                    Set.of(StandardOpenOption.CREATE_NEW, StandardOpenOption.WRITE), OwnerOnly.file()))) {
                Files.copy(source, output);
            }
            AtomicFile.move(partial, folder.resolve(name));
        } finally {
            Files.deleteIfExists(partial);
        }
    }

    @Override
    public void get(String name, Path target, long maxBytes) throws IOException {
        Path file = folder.resolve(name);
        if (Files.size(file) > maxBytes) {
            throw new IOException(file + " has more than the " + maxBytes + " bytes that were expected");
        }
        try (OutputStream output = Files.newOutputStream(target)) {
            Files.copy(file, output);
        }
    }

    @Override
    public void delete(String name) throws IOException {
        Files.deleteIfExists(folder.resolve(name));
    }
}
