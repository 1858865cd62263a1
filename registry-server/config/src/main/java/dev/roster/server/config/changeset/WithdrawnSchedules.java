package dev.roster.server.config.changeset;

import dev.roster.server.config.changeset.ChangeSet.Schedule;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Value;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reopens the scheduled change sets of a backup that were abandoned, changed or published early since. Their approvals
 * were given before whatever made someone do that, and are dropped.
 */
public final class WithdrawnSchedules implements BackupAmendment {
    private static final Logger log = LoggerFactory.getLogger(WithdrawnSchedules.class);

    private static final String REASON = "Its schedule was withdrawn after the restored backup was taken."
            + " Publish or schedule it again, or abandon it.";

    /** A change set in the backup and in the state that is replaced. */
    private record Withdrawn(ChangeSet then, Schedule schedule, ChangeSet now) {}

    @Override
    public boolean reads(Key key) {
        return ChangeSetKeys.allSets().contains(key);
    }

    @Override
    public Map<Key, Value> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        return withdrawn(backup, present).stream()
                .map(one -> one.then.with(Status.OPEN, one.now.updatedBy(), one.now.updatedAt()).withVerdicts(List.of())
                        .withFailure(REASON))
                .collect(Collectors.toMap(set -> ChangeSetKeys.set(set.key()), ChangeSetRecord::write));
    }

    @Override
    public Set<Key> removals(NavigableMap<Key, KeyValue> backup, ReadView present) {
        return withdrawn(backup, present).stream().map(one -> ChangeSetKeys.due(one.schedule.at(), one.then.key()))
                .collect(Collectors.toSet());
    }

    private List<Withdrawn> withdrawn(Map<Key, KeyValue> backup, ReadView present) {
        List<Withdrawn> all = new ArrayList<>();
        for (KeyValue stored : backup.values().stream().filter(one -> reads(one.key())).toList()) {
            try {
                ChangeSet then = ChangeSetRecord.read(stored);
                Schedule schedule = then.schedule();
                if (schedule != null && then.status() == Status.SCHEDULED) {
                    present.find(stored.key()).map(ChangeSetRecord::read).filter(now -> isWithdrawn(then, schedule, now))
                            .ifPresent(now -> all.add(new Withdrawn(then, schedule, now)));
                }
            } catch (RuntimeException e) {
                // Damaged data may be the reason for the restore.
                log.warn("{} cannot be compared, and is restored as it is in the backup", stored.key(), e);
            }
        }
        return all;
    }

    /** One that has changed after its time is overdue, which the publisher holds. */
    private static boolean isWithdrawn(ChangeSet then, Schedule schedule, ChangeSet now) {
        boolean stands = now.status() == Status.SCHEDULED && schedule.equals(now.schedule())
                && now.drafts().equals(then.drafts());
        return !stands && now.createdAt().equals(then.createdAt()) && !now.updatedAt().isBefore(then.updatedAt())
                && now.updatedAt().isBefore(schedule.at());
    }
}
