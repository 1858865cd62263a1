package dev.roster.server.backup.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The retention policy.
 *
 * @param count keep this many of the newest verified backups, 1 or more
 * @param age also keep all that are younger than this
 */
public record Retention(int count, Duration age) {

    public static final int MAX_COUNT = 10_000;

    /**
     * Selects the backups to delete, whatever their condition; none while too few are verified.
     *
     * @param kept the backups of one cluster
     * @param added the one just verified, which stays. Backups that appear later than it do not count towards the limit
     */
    Predicate<BackupName> outdated(List<KeptBackup> kept, BackupName added) {
        Optional<BackupName> oldest = kept.stream().filter(KeptBackup::isVerified).map(KeptBackup::name)
                .filter(name -> BackupName.BY_REVISION.compare(name, added) <= 0)
                .sorted(BackupName.BY_REVISION.reversed()).skip(count - 1L).findFirst();
        return name -> oldest.isPresent() && BackupName.BY_REVISION.compare(name, oldest.get()) < 0
                && (age.isZero() || name.time().isBefore(added.time().minus(age)));
    }
}
