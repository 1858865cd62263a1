package dev.roster.server.registry;

import dev.roster.server.registry.RegisteredInstance.Fallback;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.CorruptStateException;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Does for the leader what no request triggers: applies the {@link LastResort} rule, marks {@link SilentInstances}, and
 * keeps {@link RememberedOverride}s up to date. It reads only the services that have an unhealthy, silent or overridden
 * instance. Call {@link #reconcile} periodically from one thread.
 */
public final class RegistryReconciler {

    /** Time between calls of {@link #reconcile}. */
    public static final Duration INTERVAL = Duration.ofMillis(200);

    private static final Duration SILENCE_INTERVAL = Duration.ofSeconds(1);
    private static final Duration SWEEP_INTERVAL = Duration.ofMinutes(1);

    /** Changes of either kind in one transaction, each of which takes up to three operations. */
    private static final int MAX_CHANGES = 200;
    private static final int MAX_SERVICES_AT_ONCE = 16;

    private static final List<KeyRange> RANGES = List.of(RegistryKeys.all(), RegistryKeys.unhealthy(),
            RegistryKeys.overrides());

    private static final Logger log = LoggerFactory.getLogger(RegistryReconciler.class);

    private final Store store;
    private final InstantSource clock;
    private final SilentInstances silent;
    private final Set<ServiceKey> watched = new HashSet<>();
    private final Set<ServiceKey> due = new LinkedHashSet<>();
    private @Nullable Revision followed;
    private Instant askedAt = Instant.EPOCH;
    private Instant sweptAt = Instant.EPOCH;

    public RegistryReconciler(Store store, InstantSource clock, HeldLeases held) {
        this.store = store;
        this.clock = clock;
        this.silent = new SilentInstances(store, held);
    }

    /** Writes what the changes since the last call require, and waits for that. */
    public void reconcile() {
        if (!LastResort.isAvailable(store)) {
            return;
        }
        try {
            ReadView view = store.view();
            Instant now = clock.instant();
            follow(view);
            if (Duration.between(askedAt, now).abs().compareTo(SILENCE_INTERVAL) >= 0) {
                due.addAll(silent.refresh(view, now));
                askedAt = now;
            }
            if (Duration.between(sweptAt, now).abs().compareTo(SWEEP_INTERVAL) >= 0) {
                due.addAll(watched);
                sweptAt = now;
            }
            List.copyOf(due).stream().gather(Gatherers.windowFixed(MAX_SERVICES_AT_ONCE))
                    .forEach(some -> settle(view, some, now));
        } catch (RevisionCompactedException _) {
            reset();
        }
    }

    /** Drops what was learned as the leader; the next call reads everything again. */
    public void reset() {
        followed = null;
        askedAt = Instant.EPOCH;
        watched.clear();
        due.clear();
        silent.reset();
    }

    private void follow(ReadView view) {
        Revision since = followed;
        for (KeyRange range : RANGES) {
            if (since == null) {
                view.scan(range, stored -> {
                    note(view, stored.key(), stored, true);
                    return true;
                });
            } else if (view.revision().isAfter(since)) {
                view.changes(range, since, (_, events) -> {
                    events.forEach(event -> note(view, event.key(), event.current(), false));
                    return true;
                });
            }
        }
        followed = view.revision();
    }

    /** @param first whether to look for overrides from before the upgrade too, which no other key gives away */
    private void note(ReadView view, Key key, @Nullable KeyValue stored, boolean first) {
        if (RegistryKeys.isDefinition(key)) {
            return;
        }
        ServiceKey service = RegistryKeys.service(key);
        try {
            if (watched.contains(service) || RegistryKeys.overrides().contains(key) || (stored != null
                    && (InstanceRecord.isSpecial(stored) || (first && needsWatching(InstanceRecord.read(stored)))))) {
                watched.add(service);
                due.add(service);
                InstanceKey instance = RegistryKeys.read(key);
                silent.note(instance, RegistryView.withUnhealthy(view).findInstance(instance)
                        .map(one -> one.fallback().silentSince()).orElse(null));
            }
        } catch (CorruptStateException e) {
            log.debug("{} cannot be read", key, e);
        }
    }

    private static boolean needsWatching(RegisteredInstance instance) {
        return instance.isUnhealthy() || !instance.fallback().equals(Fallback.NONE)
                || instance.interventions().override() != null;
    }

    /** A service stays due until it needs no write, since one may fail or be the first of several. */
    private void settle(ReadView view, List<ServiceKey> services, Instant now) {
        List<CompletableFuture<TxnResult>> writes = new ArrayList<>();
        for (ServiceKey service : services) {
            try {
                plan(view, service, now).ifPresentOrElse(txn -> writes.add(store.commit(txn)),
                        () -> due.remove(service));
            } catch (CorruptStateException e) {
                log.warn("Service {} has a record that cannot be read", service, e);
                due.remove(service);
            }
        }
        writes.forEach(Outcome::await);
    }

    private Optional<Txn> plan(ReadView view, ServiceKey key, Instant now) {
        RegisteredService service = RegistryView.withUnhealthy(view).service(key);
        List<RegisteredInstance> wanted = LastResort
                .decide(service.instances().stream().map(one -> silent.marked(one, now)).toList(), now);
        List<Operation> writes = new ArrayList<>(
                RememberedOverride.reconcile(view, service, now).stream().limit(MAX_CHANGES).toList());
        writes.addAll(LastResort.writes(view, LastResort.changes(service.instances(), wanted), MAX_CHANGES));
        if (writes.isEmpty() && wanted.stream().noneMatch(RegistryReconciler::needsWatching)
                && view.count(RegistryKeys.overrides(key)) == 0) {
            watched.remove(key);
        }
        // No instance is withdrawn in favor of one that has left meanwhile.
        List<Compare> stays = wanted.stream().filter(one -> one.forCallers().status().isHealthy()).limit(1)
                .flatMap(one -> RememberedOverride.unchanged(view, one.key()).stream()).toList();
        return writes.isEmpty() ? Optional.empty() : Optional.of(new Txn(stays, writes, List.of()));
    }
}
