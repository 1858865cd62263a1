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
import dev.roster.server.store.ReplacedKeys;
import dev.roster.server.store.Revision;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.stream.Stream;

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
        List<Operation> operations = new ArrayList<>(ReplacedKeys.copy(present, ChangeSetKeys.allSets(), taken));
        backup.values().stream().filter(stored -> reads(stored.key())).forEach(stored -> operations
                .addAll(BackupAmendment.unlessDamaged(stored.key(), () -> reopen(stored, present))));
        return operations;
    }

    private static List<Operation> reopen(KeyValue stored, ReadView present) {
        ChangeSet then = ChangeSetRecord.read(stored);
        Schedule schedule = then.schedule();
        if (schedule == null || then.status() != Status.SCHEDULED) {
            return List.of();
        }
        // An earlier restore may have brought an older state of the set back, or freed its id for another.
        return Stream.concat(present.find(stored.key()).stream(), ReplacedKeys.find(present, stored.key()).stream())
                .map(ChangeSetRecord::read).filter(now -> now.createdAt().equals(then.createdAt()))
                .max(Comparator.comparing(ChangeSet::updatedAt)).filter(now -> isWithdrawn(then, schedule, now))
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
        return !stands && !now.updatedAt().isBefore(then.updatedAt())
                && now.updatedAt().isBefore(schedule.at());
    }
}
