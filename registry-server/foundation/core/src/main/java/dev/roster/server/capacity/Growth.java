package dev.roster.server.capacity;

import dev.roster.server.security.WritePriority;
import dev.roster.server.security.audit.AuditEntry;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The bytes by which each owner has grown since a revision, less what it has deleted, and those that each caller has added in large
 * steps of an incident. Both count the writes of all members. Not thread-safe.
 */
final class Growth {
    private final Map<Owner, Long> bytes = new HashMap<>();
    private final Map<Account, Long> byCaller = new HashMap<>();
    private Revision counted;

    Growth(Revision since) {
        this.counted = since;
    }

    long of(Owner owner) {
        return bytes.getOrDefault(owner, 0L);
    }

    long ofCaller(Account caller) {
        return byCaller.getOrDefault(caller, 0L);
    }

    void catchUp(ReadView view) {
        if (!view.revision().isAfter(counted)) {
            return;
        }
        try {
            view.changes(KeyRange.ALL, counted, (_, events) -> {
                count(events);
                return true;
            });
        } catch (RevisionCompactedException e) {
            // A snapshot or a restore has replaced the state, so the counts are of data that may be gone.
            bytes.clear();
            byCaller.clear();
        }
        counted = view.revision();
    }

    private void count(List<KeyEvent> events) {
        long added = 0;
        for (KeyEvent event : events) {
            // Staged parts are deleted by the commit that they were for.
            added += weigh(event.current())
                    - (event.current() == null && isLeased(event.previous()) ? 0 : weigh(event.previous()));
        }
        AuditEntry step = added <= 0
                ? null
                : events.stream().map(KeyEvent::current).filter(Objects::nonNull)
                        .flatMap(stored -> AuditEntry.storedAs(stored).stream())
                        .filter(entry -> entry.priority() != WritePriority.ORDINARY).findFirst()
                        .orElse(null);
        for (KeyEvent event : events) {
            add(event.previous(), -1, step != null);
            add(event.current(), 1, step != null);
        }
        if (step != null) {
            Tier tier = IncidentSteps.tier(step.priority(), added);
            if (tier.isHalved()) {
                byCaller.merge(new Account(step.caller(), tier), added, Long::sum);
            }
        }
    }

    private static boolean isLeased(@Nullable KeyValue stored) {
        return stored != null && !stored.lease().isNone();
    }

    /** Returns the bytes that count for a caller. */
    private static long weigh(@Nullable KeyValue stored) {
        return stored == null || Owner.of(stored).equals(Owner.AUDIT_LOG) ? 0 : stored.memoryBytes();
    }

    /** The versions that an incident adds count only for their caller, or rollbacks would use up the share of a namespace. */
    private void add(@Nullable KeyValue stored, int sign, boolean incident) {
        if (stored != null) {
            Owner owner = Owner.of(stored);
            if (!incident || !owner.area().equals("config") || isLeased(stored)) {
                owner.withNamespace().forEach(one -> bytes.merge(one, sign * stored.memoryBytes(), Growth::sum));
            }
        }
    }

    /** Returns null for zero, so that a map drops the entry. */
    static @Nullable Long sum(long one, long other) {
        return one + other == 0 ? null : one + other;
    }
}
