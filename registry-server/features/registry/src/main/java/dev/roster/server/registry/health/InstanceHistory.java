package dev.roster.server.registry.health;

import dev.roster.server.argument.NamespaceName;
import dev.roster.server.environment.NamespaceMemory;
import dev.roster.server.registry.InstanceRecord;
import dev.roster.server.registry.RegisteredInstance;
import dev.roster.server.registry.RegistryKeys;
import dev.roster.server.registry.SuspectedInstances;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.registry.name.ServiceName;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.SequencedMap;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps the recent history of instances in this member's memory. It reads the store's changes in bulk, periodically
 * and before each query, since a watch would wake a thread on every member for each registration. A change gets the time at
 * which it was read. Thread-safe.
 */
public final class InstanceHistory implements AutoCloseable, NamespaceMemory {
    /**
     * Limit (Service discovery): Changes in a service's timeline.
     *
     * <p>Per-service limit, so that a flapping service does not evict the history of others.
     */
    static final int MAX_OF_A_SERVICE = 100;

    /**
     * Limit (Service discovery): Changes in all service timelines of a member.
     *
     * <p>Total limit, about 10 MB. Beyond it, the namespace with the most changes loses its least recently changed service.
     */
    private static final int MAX_CHANGES = 20_000;

    /** Limit (Service discovery): How long a crashed instance needs attention, unless another one registers. */
    private static final Duration AFTER_CRASH = Duration.ofMinutes(15);

    private static final Logger log = LoggerFactory.getLogger(InstanceHistory.class);

    private final Store store;
    private final InstantSource clock;
    private final int maxChanges;

    /** Guarded by this, as are the other fields. */
    private final Map<NamespaceName, Timelines> namespaces = new HashMap<>();
    private int size;
    private @Nullable Instant followedSince;
    private Instant forgottenUntil = Instant.EPOCH;

    private @Nullable CompletableFuture<ReadView> present;
    private @Nullable ChangeCursor cursor;

    /** The services of a namespace, in the order of their last change. */
    private static final class Timelines {
        final SequencedMap<ServiceKey, Remembered> services = new LinkedHashMap<>();
        int size;
    }

    /** Creates an empty history; recording starts with {@link #follow}. */
    public InstanceHistory(Store store, InstantSource clock) {
        this(store, clock, MAX_CHANGES);
    }

    InstanceHistory(Store store, InstantSource clock, int maxChanges) {
        this.store = store;
        this.clock = clock;
        this.maxChanges = maxChanges;
    }

    /**
     * Reads new changes, or starts over after a compaction. Call it periodically; it does not block. Reading
     * starts once the replica has caught up, so that old changes are not recorded as new.
     */
    public synchronized void follow() {
        catchUp();
        if (cursor != null) {
            return;
        }
        CompletableFuture<ReadView> asked = present == null ? store.linearizableView() : present;
        present = asked.isDone() ? null : asked;
        if (present == null && !asked.isCompletedExceptionally()) {
            followedSince = clock.instant();
            cursor = store.cursor(List.of(RegistryKeys.all(), RegistryKeys.unhealthy()), asked.join().revision(),
                    () -> {});
        }
    }

    private void catchUp() {
        Revision upTo = store.view().revision();
        try {
            while (cursor != null && upTo.isAfter(cursor.position())) {
                cursor.read(upTo.value(), this::record);
            }
        } catch (RevisionCompactedException _) {
            close();
        } catch (CorruptStateException e) {
            log.warn("The instance timeline has a gap, because a record cannot be read", e);
            close();
        }
    }

    /** Returns since when the history has no gap; now, if the store is not being watched. */
    public synchronized Instant since() {
        return followedSince == null ? clock.instant() : followedSince;
    }

    /** Returns the history of a service. */
    public Remembered of(Caller caller, ServiceKey service) {
        caller.require(Role.READER, service.place());
        return of(service);
    }

    /** Returns the history of a service. Checks no access. */
    public synchronized Remembered of(ServiceKey service) {
        catchUp();
        Remembered known = services(service.namespace()).getOrDefault(service,
                new Remembered(forgottenUntil, List.of()));
        return new Remembered(later(known.since(), since()), known.changes());
    }

    /** Returns the histories of the namespace's most recently changed services that the caller may read. */
    public synchronized List<Remembered> latest(Caller caller, NamespaceName namespace, int limit) {
        catchUp();
        return services(namespace).reversed().entrySet().stream()
                .filter(one -> caller.may(Role.READER, one.getKey().place()))
                .limit(limit).map(Map.Entry::getValue).toList();
    }

    /**
     * What a service has lost.
     *
     * @param last its last change
     * @param unreplaced the times of recent crashes after which no other instance has registered, the oldest first
     */
    record Loss(InstanceChange last, List<Instant> unreplaced) {}

    /** Returns the services that had a crash lately, and those without instances whose end is known. Checks no access. */
    synchronized Map<ServiceName, Loss> losses(NamespaceName namespace, Predicate<ServiceName> empty) {
        catchUp();
        Instant oldest = clock.instant().minus(AFTER_CRASH);
        Map<ServiceName, Loss> losses = new HashMap<>();
        services(namespace).forEach((service, history) -> {
            InstanceChange last = history.changes().getFirst();
            List<Instant> unreplaced = last.at().isBefore(oldest) ? List.of() : unreplaced(history, oldest);
            if (!unreplaced.isEmpty() || (last.kind() == InstanceChange.Kind.LEFT && empty.test(service.name()))) {
                losses.put(service.name(), new Loss(last, unreplaced));
            }
        });
        return losses;
    }

    /** Only a lost connection tells when an instance crashed. One that just expired may have been replaced long before. */
    private static List<Instant> unreplaced(Remembered history, Instant oldest) {
        SequencedMap<InstanceKey, Instant> crashed = new LinkedHashMap<>();
        for (InstanceChange change : history.changes().reversed()) {
            if (change.kind() == InstanceChange.Kind.LEFT) {
                continue;
            }
            if (SuspectedInstances.isSuspicion(change.check()) && change.at().isAfter(oldest)) {
                crashed.putIfAbsent(change.key(), change.at());
            } else if (crashed.remove(change.key()) == null && change.before() == null) {
                crashed.pollFirstEntry();
            }
        }
        return List.copyOf(crashed.values());
    }

    @Override
    public synchronized void close() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
        }
        followedSince = null;
    }

    @Override
    public synchronized void forget(NamespaceName namespace) {
        catchUp();
        Timelines gone = namespaces.remove(namespace);
        size -= gone == null ? 0 : gone.size;
    }

    private SequencedMap<ServiceKey, Remembered> services(NamespaceName namespace) {
        return namespaces.getOrDefault(namespace, new Timelines()).services;
    }

    private void note(InstanceChange change) {
        ServiceKey service = change.key().service();
        Timelines own = namespaces.computeIfAbsent(service.namespace(), _ -> new Timelines());
        Remembered before = own.services.getOrDefault(service, new Remembered(forgottenUntil, List.of()));
        Remembered after = before.with(change);
        own.services.putLast(service, after);
        count(own, after.changes().size() - before.changes().size());
        while (size > maxChanges) {
            Timelines largest = Collections.max(namespaces.values(), Comparator.comparingInt(one -> one.size));
            Map.Entry<ServiceKey, Remembered> forgotten = largest.services.pollFirstEntry();
            count(largest, -forgotten.getValue().changes().size());
            forgottenUntil = later(forgottenUntil, forgotten.getValue().changes().getFirst().at());
            if (largest.services.isEmpty()) {
                namespaces.remove(forgotten.getKey().namespace());
            }
        }
    }

    private void count(Timelines of, int changes) {
        of.size += changes;
        size += changes;
    }

    private static Instant later(Instant one, Instant other) {
        return one.isAfter(other) ? one : other;
    }

    private boolean record(Revision revision, List<KeyEvent> events) {
        Map<Key, KeyEvent> unhealthy = new LinkedHashMap<>();
        for (KeyEvent event : events) {
            if (RegistryKeys.isUnhealthy(event.key())) {
                unhealthy.put(RegistryKeys.of(RegistryKeys.read(event.key())), event);
            }
        }
        for (KeyEvent event : events) {
            if (!RegistryKeys.isUnhealthy(event.key()) && !RegistryKeys.isDefinition(event.key())) {
                // One of the two keys replacing the other is one change of the instance.
                KeyEvent other = unhealthy.getOrDefault(event.key(), event);
                unhealthy.remove(event.key());
                record(event.previous() == null ? other.previous() : event.previous(),
                        event.current() == null ? other.current() : event.current(), revision);
            }
        }
        unhealthy.forEach((instance, event) -> {
            if (!isRegistered(instance, revision)) {
                record(event.previous(), event.current(), revision);
            }
        });
        return true;
    }

    /** A record that an earlier release has left beside the recovered instance ends without an event. */
    private boolean isRegistered(Key instance, Revision revision) {
        try {
            return store.viewAt(revision).find(instance).isPresent();
        } catch (RevisionCompactedException e) {
            return false;
        }
    }

    private void record(@Nullable KeyValue before, @Nullable KeyValue after, Revision revision) {
        InstanceChange.Cause left = switch (store.causeOf(revision)) {
            case WRITE -> InstanceChange.Cause.DEREGISTERED;
            case LEASE_END -> InstanceChange.Cause.EXPIRED;
            case UNKNOWN -> null;
        };
        InstanceChange.between(read(before), read(after), left, clock.instant(), revision.value())
                .ifPresent(this::note);
    }

    private static @Nullable RegisteredInstance read(@Nullable KeyValue stored) {
        return stored == null ? null : InstanceRecord.read(stored);
    }

    /**
     * What happened to the instances of a service.
     *
     * @param since no change after this time is missing
     * @param changes the newest first
     */
    public record Remembered(Instant since, List<InstanceChange> changes) {

        public Remembered {
            changes = List.copyOf(changes);
        }

        private Remembered with(InstanceChange change) {
            List<InstanceChange> next = new ArrayList<>(changes);
            next.addFirst(change);
            return new Remembered(next.size() > MAX_OF_A_SERVICE ? later(since, next.removeLast().at()) : since, next);
        }
    }
}
