package dev.roster.server.namespaces;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.Content;
import dev.roster.server.environment.DeletedEnvironments;
import dev.roster.server.environment.Environment;
import dev.roster.server.environment.Environment.Deleted;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.platform.Turns;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.security.WritePriority;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.StoreUnavailableException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Collectors;

/** What happens to environments as time passes. Each method is for one thread. */
public final class EnvironmentUpkeep {
    private static final Caller EXPIRY = new Caller("(expiry)", Role.ADMIN, Caller.Means.NONE, "(expiry)", null);
    private static final Duration BETWEEN_SEARCHES = Duration.ofMinutes(1);

    private final Store store;
    private final EnvironmentDeletions deletions;
    private final DeletedEnvironments deleted;
    private final InstantSource clock;
    private final List<NamespaceMemory> memories;
    private final Turns turns = Turns.onCallingThread();
    private Map<NamespaceName, List<?>> lives = Map.of();
    private Instant nextSearch = Instant.MIN;

    public EnvironmentUpkeep(Store store, EnvironmentDeletions deletions, DeletedEnvironments deleted,
            List<NamespaceMemory> memories, InstantSource clock) {
        this.memories = List.copyOf(memories);
        this.store = store;
        this.deletions = deletions;
        this.deleted = deleted;
        this.clock = clock;
    }

    /** Adds missing records, deletes what has expired, and removes what can no longer be undeleted. For the leader. */
    public void round() {
        Instant now = clock.instant();
        if (!now.isBefore(nextSearch) && addMissingRecords()) {
            nextSearch = now.plus(BETWEEN_SEARCHES);
        }
        turns.round(Environment.all(store.view()).stream().filter(seen -> isDue(seen, now)).toList(), seen -> {
            ReadView view = store.view();
            Environment.find(view, seen.name()).filter(seen::equals).ifPresent(_ -> advance(view, seen));
        });
    }

    private static boolean isDue(Environment environment, Instant now) {
        Deleted deleted = environment.deleted();
        Instant due = deleted == null
                ? environment.expiresAt()
                : Objects.requireNonNullElse(deleted.restorableUntil(), deleted.reservedUntil());
        return due != null && !now.isBefore(due);
    }

    private void advance(ReadView view, Environment environment) {
        NamespaceName name = environment.name();
        if (environment.deleted() == null) {
            var _ = AuditContext.during(act("environment.expire", name),
                    () -> deletions.mark(view, environment, EXPIRY.name()));
        } else if (environment.isRestorable()) {
            deletions.removeData(view, environment);
        } else {
            List<Operation> rest = new ArrayList<>(EnvironmentDeletions.removalOfKeys(view, name));
            rest.add(new DeleteKeys(Environment.key(name)));
            var _ = deletions.commit(view, name, rest);
        }
    }

    private static AuditContext.Act act(String action, NamespaceName name) {
        return new AuditContext.Act(EXPIRY, action, Map.of("namespace", name.value()), null)
                .prioritize(WritePriority.MAKING_ROOM);
    }

    /** Covers the namespaces of earlier releases, and a write whose record was lost. Returns false during an upgrade. */
    private boolean addMissingRecords() {
        try {
            store.requireWritable(Environment.key(NamespaceName.DEFAULT));
        } catch (StoreUnavailableException upgradeInProgress) {
            return false;
        }
        ReadView view = store.view();
        for (NamespaceName name : Content.namespaces(view)) {
            if (Environment.find(view, name).isEmpty()) {
                Outcome.await(store.commit(Environment.suggested(name, Instant.EPOCH, null).putIfAbsent()));
            }
        }
        return true;
    }

    /** Follows the deletions on any member. */
    public void follow() {
        Map<NamespaceName, List<?>> before = lives;
        lives = Environment.all(store.view()).stream().collect(Collectors.toMap(Environment::name,
                one -> List.of(one.createdAt(), one.deleted() != null, one.isRestorable())));
        before.forEach((name, life) -> {
            if (!life.equals(lives.get(name))) {
                memories.forEach(memory -> memory.forget(name));
            }
        });
        extendReservations();
    }

    /** Keeps the records of deleted environments that clients still ask for, so that none registers there. */
    private void extendReservations() {
        Instant now = clock.instant();
        Duration reservation = deletions.reservation();
        for (NamespaceName name : deleted.takeAsked()) {
            ReadView view = store.view();
            Environment.find(view, name).ifPresent(environment -> {
                Deleted was = environment.deleted();
                if (was != null && was.reservedUntil().isBefore(now.plus(reservation.multipliedBy(3).dividedBy(4)))) {
                    var _ = deletions.commit(view, name, List.of(environment
                            .with(new Deleted(was.at(), was.by(), was.restorableUntil(), now.plus(reservation)))
                            .put()));
                }
            });
        }
    }
}
