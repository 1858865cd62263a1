package dev.roster.server.config.changeset;

import dev.roster.server.config.changeset.ChangeSet.Schedule;
import dev.roster.server.config.changeset.ChangeSet.Status;
import dev.roster.server.store.BackupAmendment;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import java.util.List;
import java.util.NavigableMap;

/**
 * Reopens the scheduled change sets of a backup that were abandoned, changed or published early since. Their approvals
 * were given before whatever made someone do that, and are dropped.
 */
public final class WithdrawnSchedules implements BackupAmendment {
    private static final String REASON = "Its schedule was withdrawn after the restored backup was taken."
            + " Publish or schedule it again, or abandon it.";

    @Override
    public boolean reads(Key key) {
        return ChangeSetKeys.allSets().contains(key);
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        return backup.values().stream().filter(stored -> reads(stored.key()))
                .flatMap(stored -> BackupAmendment.unlessDamaged(stored.key(), () -> reopen(stored, present)).stream())
                .toList();
    }

    private static List<Operation> reopen(KeyValue stored, ReadView present) {
        ChangeSet then = ChangeSetRecord.read(stored);
        Schedule schedule = then.schedule();
        if (schedule == null || then.status() != Status.SCHEDULED) {
            return List.of();
        }
        return present.find(stored.key()).map(ChangeSetRecord::read).filter(now -> isWithdrawn(then, schedule, now))
                .map(now -> then.with(Status.OPEN, now.updatedBy(), now.updatedAt()).withVerdicts(List.of())
                        .withFailure(REASON))
                .map(open -> List.<Operation>of(new PutKey(stored.key(), ChangeSetRecord.write(open)),
                        new DeleteKeys(ChangeSetKeys.due(schedule.at(), then.key()))))
                .orElse(List.of());
    }

    /** One that has changed after its time is overdue, which the publisher holds. */
    private static boolean isWithdrawn(ChangeSet then, Schedule schedule, ChangeSet now) {
        boolean stands = now.status() == Status.SCHEDULED && schedule.equals(now.schedule())
                && now.drafts().equals(then.drafts());
        return !stands && now.createdAt().equals(then.createdAt()) && !now.updatedAt().isBefore(then.updatedAt())
                && now.updatedAt().isBefore(schedule.at());
    }
}
