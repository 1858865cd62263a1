package dev.roster.server.backup.schedule;

import dev.roster.server.backup.BackupFile;
import dev.roster.server.backup.Backups;
import dev.roster.server.file.AtomicFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** The backups that a member saves in its data directory before a step that cannot be taken back. */
public final class LocalBackups {
    private static final String BEFORE_RESTORE = "before-restore-";

    /** Limit (Cluster): Backups of replaced states that a member keeps. */
    private static final int KEPT = 3;

    private final Backups backups;
    private final StagingDirectory staging;
    private final LongSupplier stateBytes;
    private final Path dataDirectory;

    /** @param staging on the disk of the data directory */
    public LocalBackups(Backups backups, StagingDirectory staging, LongSupplier stateBytes, Path dataDirectory) {
        this.backups = backups;
        this.staging = staging;
        this.stateBytes = stateBytes;
        this.dataDirectory = dataDirectory;
    }

    /** Saves a backup under a name, unless it turns out not to be wanted. */
    public Optional<Path> save(String name, Predicate<BackupFile> wanted) throws IOException {
        try (StagingDirectory.Draft draft = staging.draft(stateBytes.getAsLong())) {
            try (OutputStream output = Files.newOutputStream(draft.path())) {
                backups.begin().writeTo(output);
            }
            if (!wanted.test(BackupFile.check(draft.path()))) {
                return Optional.empty();
            }
            AtomicFile.move(draft.path(), dataDirectory.resolve(name));
            return Optional.of(dataDirectory.resolve(name));
        }
    }

    /** Saves the state that is about to be replaced. Each one has a file of its own, since the first of several is the one to go back to. */
    public Path saveReplaced() throws IOException {
        Path saved = save(BEFORE_RESTORE + backups.begin().revision() + ".backup", _ -> true).orElseThrow();
        try (Stream<Path> files = Files.list(dataDirectory)) {
            for (Path old : files
                    .filter(file -> file.getFileName().toString().startsWith(BEFORE_RESTORE) && !file.equals(saved))
                    .sorted(Comparator.comparingLong(file -> -file.toFile().lastModified())).skip(KEPT - 1).toList()) {
                Files.delete(old);
            }
        }
        return saved;
    }
}
