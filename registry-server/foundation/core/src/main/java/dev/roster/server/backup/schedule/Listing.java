package dev.roster.server.backup.schedule;

import dev.roster.server.backup.schedule.KeptBackup.Condition;
import dev.roster.server.backup.schedule.Storage.StoredFile;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.TreeMap;

/** Roster's files in a storage, grouped by backup. Other files are ignored. */
final class Listing {

    /** Suffix of the receipt, which marks a backup as verified and holds its SHA-256. */
    static final String RECEIPT = ".sha256";

    /** Suffix of the file that records why a later verification failed. */
    static final String DAMAGE = ".damaged";

    /** Suffix of the file that marks a backup as taken on request. */
    static final String REQUESTED = ".requested";

    /** In deletion order: the receipt goes first, so a backup stops counting before it is deleted. */
    private static final List<String> ENDINGS = List.of(RECEIPT, "", DAMAGE, REQUESTED, Storage.PARTIAL,
            REQUESTED + Storage.PARTIAL, RECEIPT + Storage.PARTIAL,
            DAMAGE + Storage.PARTIAL);

    private final NavigableMap<BackupName, Map<String, StoredFile>> files = new TreeMap<>(Comparator.reverseOrder());

    Listing(List<StoredFile> all) {
        for (StoredFile file : all) {
            int end = file.name().indexOf(BackupName.EXTENSION) + BackupName.EXTENSION.length();
            if (end >= BackupName.EXTENSION.length() && ENDINGS.contains(file.name().substring(end))) {
                BackupName.parse(file.name().substring(0, end)).ifPresent(
                        name -> files.computeIfAbsent(name, _ -> new HashMap<>()).put(file.name().substring(end),
                                file));
            }
        }
    }

    /** Returns the backups, the newest first. */
    List<KeptBackup> backups() {
        return files.keySet().stream().flatMap(name -> find(name).stream()).toList();
    }

    /** Returns the backups of a cluster, the newest first. */
    List<KeptBackup> backupsOf(String cluster) {
        return backups().stream().filter(backup -> backup.name().cluster().equals(cluster)).toList();
    }

    boolean isRequested(BackupName name) {
        return files.getOrDefault(name, Map.of()).containsKey(REQUESTED);
    }

    /** Also empty if only leftover files exist. */
    Optional<KeptBackup> find(BackupName name) {
        Map<String, StoredFile> parts = files.getOrDefault(name, Map.of());
        StoredFile backup = parts.get("");
        if (backup == null) {
            return Optional.empty();
        }
        StoredFile damage = parts.get(DAMAGE);
        if (damage != null) {
            return Optional.of(new KeptBackup(name, backup.bytes(), Condition.DAMAGED, damage.written()));
        }
        StoredFile receipt = parts.get(RECEIPT);
        return Optional.of(receipt == null
                ? new KeptBackup(name, backup.bytes(), Condition.UNVERIFIED, null)
                : new KeptBackup(name, backup.bytes(), Condition.VERIFIED, receipt.written()));
    }

    /** Returns all backup names of a cluster, including those with only leftover files, oldest first. */
    List<BackupName> namesOf(String cluster) {
        return files.descendingKeySet().stream().filter(name -> name.cluster().equals(cluster)).toList();
    }

    /** Returns the names of the files that belong to a backup, in the order in which to delete them. */
    List<String> filesOf(BackupName name) {
        return ENDINGS.stream().filter(files.getOrDefault(name, Map.of())::containsKey).map(ending -> name + ending)
                .toList();
    }
}
