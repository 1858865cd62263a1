package dev.roster.server.backup.schedule;

import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Which backups stay.
 *
 * @param count so many of the newest verified ones, 1 or more
 * @param age and all that are younger than this
 */
public record Retention(int count, Duration age) {

    /** Most backups that can be asked for. */
    public static final int MAX_COUNT = 10_000;

    /**
     * Returns which backups go, whatever their condition; none while there are too few verified ones.
     *
     * @param kept those of one cluster
     * @param added the one that has just been verified, which stays. Those that seem to be later than it push none out
     */
    Predicate<BackupName> outdated(List<KeptBackup> kept, BackupName added) {
        Optional<BackupName> oldest = kept.stream().filter(KeptBackup::isVerified).map(KeptBackup::name)
                .filter(name -> BackupName.BY_REVISION.compare(name, added) <= 0)
                .sorted(BackupName.BY_REVISION.reversed()).skip(count - 1L).findFirst();
        return name -> oldest.isPresent() && BackupName.BY_REVISION.compare(name, oldest.get()) < 0
                && (age.isZero() || name.time().isBefore(added.time().minus(age)));
    }
}
