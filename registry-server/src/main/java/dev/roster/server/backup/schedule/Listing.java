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

/** The files of a storage that Roster has made, by the backup that they belong to. All others are not in it. */
final class Listing {

    /** Ends the name of the file that says that a backup was verified, and has the SHA-256 of it. */
    static final String RECEIPT = ".sha256";

    /** Ends the name of the file that says why a backup has failed a later verification. */
    static final String DAMAGE = ".damaged";

    /** In the order of deletion: a backup ceases to count before it goes. */
    private static final List<String> ENDINGS = List.of(RECEIPT, "", DAMAGE, Storage.PARTIAL, RECEIPT + Storage.PARTIAL,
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

    /** Empty also if there are only remains of it. */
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

    /** Returns all names of a cluster, also those of which there are only remains; the oldest first. */
    List<BackupName> namesOf(String cluster) {
        return files.descendingKeySet().stream().filter(name -> name.cluster().equals(cluster)).toList();
    }

    /** Returns the names of the files that belong to a backup, in the order in which to delete them. */
    List<String> filesOf(BackupName name) {
        return ENDINGS.stream().filter(files.getOrDefault(name, Map.of())::containsKey).map(ending -> name + ending)
                .toList();
    }
}
