package dev.roster.server.federation;

import dev.roster.server.federation.FederationRecords.Serving;
import dev.roster.server.registry.FailoverInstances;
import dev.roster.server.registry.RegistryChanges;
import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.CommandResult.TxnResult;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.KeyValue;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Operation.PutKey;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Lock;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Fails a service without healthy local instances over to the first data center that has some, and back again. Run it
 * repeatedly from one thread while this member is the leader.
 */
public final class Failover {
    /** Maximum number of services with writes in flight. */
    private static final int AT_ONCE = 64;

    /** No further service is added once a batch has this many writes. */
    private static final int MAX_OPERATIONS_AT_ONCE = 1000;

    private static final Logger log = LoggerFactory.getLogger(Failover.class);

    private final Store store;
    private final Lock turn;
    private final Topology topology;
    private final InstantSource clock;
    private final Semaphore changed = new Semaphore(0);
    private final SequencedSet<ServiceKey> unsettled = new LinkedHashSet<>();
    private @Nullable ChangeCursor cursor;

    /**
     * Creates the task.
     *
     * @param turn held from a decision until it is stored. A decision is valid only while the copies are unchanged, so
     *     without the lock a busy link would always win
     */
    public Failover(Store store, Lock turn, Topology topology, InstantSource clock) {
        this.store = store;
        this.turn = turn;
        this.topology = topology;
        this.clock = clock;
    }

    /** Reconciles some of the changed services; returns whether more work may be ready. */
    public boolean round() {
        try {
            boolean more = read();
            if (unsettled.isEmpty()) {
                return more;
            }
            settleSome();
            return true;
        } catch (RevisionCompactedException e) {
            rest();
            return true;
        }
    }

    /** Waits until there may be something to do, or the time is over. */
    public void awaitChange(Duration most) throws InterruptedException {
        if (changed.tryAcquire(most.toNanos(), TimeUnit.NANOSECONDS)) {
            changed.drainPermits();
        }
    }

    /** Stops watching the store. The next round checks all services. */
    public void rest() {
        if (cursor != null) {
            cursor.close();
            cursor = null;
            unsettled.clear();
        }
    }

    private boolean read() {
        if (cursor == null) {
            ReadView view = store.view();
            List<KeyRange> ranges = new ArrayList<>(List.of(FederationKeys.links(), FederationKeys.failovers()));
            for (Topology.Source source : topology.follows()) {
                ranges.add(FederationKeys.instances(source.name()));
                ranges.add(FederationKeys.declared(source.name()));
                source.services().values().forEach(namespace -> ranges.add(RegistryChanges.range(namespace)));
                view.scan(FederationKeys.instances(source.name()), this::noteCopy);
            }
            noteFailovers(view);
            cursor = store.cursor(ranges, view.revision(), changed::release);
        }
        return cursor.read(Long.MAX_VALUE, (_, events) -> {
            events.forEach(event -> note(event.key()));
            return true;
        });
    }

    private boolean noteCopy(KeyValue copy) {
        note(copy.key());
        return true;
    }

    private void note(Key key) {
        if (FederationKeys.links().contains(key)) {
            noteFailovers(store.view());
        } else if (FederationKeys.failovers().contains(key)) {
            unsettled.add(FederationKeys.readFailover(key));
        } else if (FederationKeys.copies().contains(key)) {
            unsettled.add(FederationKeys.readInstance(key).service());
        } else {
            unsettled.add(RegistryChanges.service(key));
        }
    }

    private void noteFailovers(ReadView view) {
        view.scan(FederationKeys.failovers(), this::noteCopy);
    }

    /**
     * What is to be written for a service.
     *
     * @param news what to log after the write, null if the serving data center is unchanged
     */
    private record Decision(ServiceKey service, Txn txn, @Nullable String news) {}

    private void settleSome() {
        turn.lock();
        try {
            ReadView view = store.view();
            List<Decision> decisions = new ArrayList<>();
            int operations = 0;
            while (!unsettled.isEmpty() && decisions.size() < AT_ONCE && operations < MAX_OPERATIONS_AT_ONCE) {
                Decision decision = decide(view, unsettled.removeFirst());
                if (decision != null) {
                    decisions.add(decision);
                    operations += decision.txn.then().size();
                }
            }
            // Always re-check: the write may fail, or be one of several steps.
            decisions.forEach(decision -> unsettled.add(decision.service));
            List<CompletableFuture<TxnResult>> results = decisions.stream().map(one -> store.commit(one.txn)).toList();
            for (int i = 0; i < decisions.size(); i++) {
                Decision decision = decisions.get(i);
                if (Outcome.await(results.get(i)).succeeded() && decision.news != null) {
                    log.info("Service {} {}", decision.service, decision.news);
                }
            }
        } finally {
            turn.unlock();
        }
    }

    private @Nullable Decision decide(ReadView view, ServiceKey service) {
        Key mark = FederationKeys.failover(service);
        Serving before = view.find(mark).map(Serving::of).orElse(null);
        String first = firstWithInstances(view, service);
        if (first == null && before == null) {
            return null;
        }
        Compare ownHealthy = FailoverInstances.ownHealthy(view, service).orElse(null);
        String chosen = ownHealthy == null ? first : null;
        if (chosen == null && before == null) {
            return null;
        }
        Instant now = clock.instant().truncatedTo(ChronoUnit.MILLIS);
        FailoverInstances.Step step = chosen == null
                ? FailoverInstances.step(view, service, "", Map.of(), now)
                : FailoverInstances.step(view, service, chosen, InstanceCopies.offered(view, chosen, service), now);
        List<Operation> operations = new ArrayList<>(step.operations());
        String news = null;
        if (chosen == null && step.isLast()) {
            operations.add(new DeleteKeys(mark));
            news = ownHealthy == null
                    ? "is served by no other data center any more"
                    : "has healthy instances of its own again";
        } else if (chosen != null && (before == null || !before.datacenter().equals(chosen))) {
            operations.add(new PutKey(mark, new Serving(chosen, now).toValue()));
            news = "has no healthy instance here, and is served by data center " + chosen;
        }
        if (operations.isEmpty()) {
            return null;
        }
        List<Compare> compares = new ArrayList<>(step.compares());
        compares.add(ownHealthy == null ? FailoverInstances.nothingWritten(view, service) : ownHealthy);
        compares.add(Compare.unchanged(view, mark));
        topology.follows().forEach(
                source -> compares.add(Compare.unchanged(view, FederationKeys.position(source.name()))));
        return new Decision(service, new Txn(compares, operations, List.of()), news);
    }

    private @Nullable String firstWithInstances(ReadView view, ServiceKey service) {
        return InstanceCopies.datacenters(view, topology, service.namespace()).stream()
                .filter(name -> !view.read(FederationKeys.instances(name, service), 1).keys().isEmpty()).findFirst()
                .orElse(null);
    }
}
