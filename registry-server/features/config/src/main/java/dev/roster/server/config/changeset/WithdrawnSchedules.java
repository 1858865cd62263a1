package dev.roster.server.config.changeset;

import dev.roster.server.config.ConfigView;
import dev.roster.server.config.ItemKey;
import dev.roster.server.config.ReleaseEntry;
import dev.roster.server.config.changeset.ChangeSet.DraftEntry;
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
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Reopens the change sets of a backup whose schedule was stopped since: they were abandoned, rejected, changed or published
 * early, or one of their items was changed. Their approvals were given before whatever made someone do that, and are dropped.
 */
public final class WithdrawnSchedules implements BackupAmendment {
    private static final String REASON = "Its schedule was withdrawn, or one of its items was changed, after the restored"
            + " backup was taken. Publish or schedule it again, or abandon it.";

    @Override
    public boolean reads(Key key) {
        return ChangeSetKeys.allSets().contains(key);
    }

    @Override
    public List<Operation> amend(NavigableMap<Key, KeyValue> backup, Revision taken, ReadView present,
            Revision amended) {
        List<Operation> operations = new ArrayList<>(ReplacedKeys.copy(present, ChangeSetKeys.allSets(), taken));
        // A later restore no longer sees the items that have overtaken a set, so its copy records that.
        present.read(ChangeSetKeys.allSets(), Integer.MAX_VALUE).keys().forEach(stored -> operations
                .addAll(BackupAmendment.unlessDamaged(stored.key(), () -> copyIfOvertaken(stored, present))));
        backup.values().stream().filter(stored -> reads(stored.key())).forEach(stored -> operations
                .addAll(BackupAmendment.unlessDamaged(stored.key(), () -> reopen(stored, present))));
        return operations;
    }

    private static List<Operation> copyIfOvertaken(KeyValue stored, ReadView present) {
        ChangeSet set = ChangeSetRecord.read(stored);
        return isOvertaken(set, present)
                ? List.of(new PutKey(ReplacedKeys.key(stored.key()), ChangeSetRecord.write(reopened(set, set))))
                : List.of();
    }

    private static List<Operation> reopen(KeyValue stored, ReadView present) {
        ChangeSet then = ChangeSetRecord.read(stored);
        Schedule schedule = then.schedule();
        if (schedule == null) {
            return List.of();
        }
        Stream<ChangeSet> current = present.find(stored.key()).stream().map(ChangeSetRecord::read)
                .map(now -> isOvertaken(now, present) ? reopened(now, now) : now);
        // An earlier restore may have brought an older state of the set back, or freed its id for another.
        return Stream.concat(current, ReplacedKeys.find(present, stored.key()).stream().map(ChangeSetRecord::read))
                .filter(now -> now.createdAt().equals(then.createdAt())).max(Comparator.comparing(ChangeSet::updatedAt))
                .filter(now -> isWithdrawn(then, schedule, now))
                .map(now -> List.<Operation>of(new PutKey(stored.key(), ChangeSetRecord.write(reopened(then, now))),
                        new DeleteKeys(ChangeSetKeys.due(schedule.at(), then.key()))))
                .orElse(List.of());
    }

    private static ChangeSet reopened(ChangeSet then, ChangeSet now) {
        return then.with(Status.OPEN, now.updatedBy(), now.updatedAt()).withVerdicts(List.of()).withFailure(REASON);
    }

    /** Whether a set has a schedule that would fail, because a draft is out of date. */
    private static boolean isOvertaken(ChangeSet set, ReadView present) {
        return set.schedule() != null && set.drafts().stream().anyMatch(draft -> {
            Optional<ReleaseEntry> last = new ConfigView(present).findLast(new ItemKey(set.key().namespace(), draft.item()));
            return draft.baseVersion() == 0
                    ? draft.action() == DraftEntry.Action.PUBLISH
                            && last.filter(entry -> entry.action() != ReleaseEntry.Action.DELETED).isPresent()
                    : last.filter(entry -> entry.version() == draft.baseVersion()).isEmpty();
        });
    }

    /** One that has changed after its time is overdue, which the publisher holds. */
    private static boolean isWithdrawn(ChangeSet then, Schedule schedule, ChangeSet now) {
        boolean stands = (now.status() == Status.SCHEDULED || now.status() == then.status())
                && schedule.equals(now.schedule()) && now.drafts().equals(then.drafts());
        return !stands && !now.updatedAt().isBefore(then.updatedAt())
                && now.updatedAt().isBefore(schedule.at());
    }
}
