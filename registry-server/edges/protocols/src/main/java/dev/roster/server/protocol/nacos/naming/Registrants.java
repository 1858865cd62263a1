package dev.roster.server.protocol.nacos.naming;

import dev.roster.server.protocol.CallPipeline;
import dev.roster.server.protocol.nacos.ClientConnection;
import dev.roster.server.protocol.nacos.naming.Registrant.Held;
import dev.roster.server.registry.ServiceCatalog;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.AuditContext;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Gatherers;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Keeps the instances of this member's connections alive, and removes them with their connection. Thread-safe. */
public final class Registrants {
    /** After so long without a renewal, clients are sent to another member while their instances still live. */
    private static final Duration GIVE_UP = NacosInstance.CONNECTION_TTL.dividedBy(2);

    /** How long a round may restore instances, so that it does not hold up the renewal of the others. */
    private static final Duration RESTORING = Duration.ofSeconds(3);

    private static final Logger log = LoggerFactory.getLogger(Registrants.class);

    private final ServiceCatalog catalog;
    private final CallPipeline gate;
    private final Executor threads;
    private final LongSupplier nanoTime;
    private final Counter restored;
    private final Set<Registrant> all = ConcurrentHashMap.newKeySet();
    private volatile long renewedAtNanos;

    /** Takes threads that may block on the store. */
    public Registrants(ServiceCatalog catalog, CallPipeline gate, Executor threads, MeterRegistry meters) {
        this.catalog = catalog;
        this.gate = gate;
        this.threads = threads;
        this.nanoTime = meters.config().clock()::monotonicTime;
        this.renewedAtNanos = nanoTime.getAsLong();
        this.restored = Counter.builder("roster.nacos.restored")
                .description("Instances that were registered again because their connection outlived their record")
                .register(meters);
        Gauge.builder("roster.nacos.instances", all, some -> some.stream().flatMap(Registrant::held).count())
                .description("Instances bound to a Nacos connection to this member").register(meters);
    }

    /** Renews all instances, and restores those that are gone. To be called every few seconds; waits for the store. */
    public void renew() {
        List<Held> missing = new ArrayList<>();
        if (attempt("renewed", () -> {
            catalog.sharedLeases().renew(all.stream().map(Registrant::lease).toList());
            batches().forEach(batch -> missing.addAll(renew(batch)));
        })) {
            renewedAtNanos = nanoTime.getAsLong();
            missing.stream().takeWhile(_ -> !hasPassed(RESTORING)).forEach(this::restore);
            all.forEach(registrant -> attempt("removed", () -> registrant.leftovers()
                    .takeWhile(_ -> !hasPassed(RESTORING)).forEach(registrant::removeLeftover)));
        } else if (hasPassed(GIVE_UP)) {
            log.warn("Nacos instances cannot be renewed here, so {} clients are sent to another member", all.size());
            all.forEach(registrant -> registrant.connection().reset());
        }
    }

    private List<Held> renew(List<Held> batch) {
        Set<InstanceKey> gone = Set
                .copyOf(catalog.renew(batch.getFirst().caller(), batch.stream().map(Held::key).toList()));
        return batch.stream().filter(held -> gone.contains(held.key())).toList();
    }

    Registrant of(ClientConnection connection) {
        return connection.state(Registrant.class, _ -> {
            Registrant registrant = new Registrant(connection, catalog);
            all.add(registrant);
            connection.onEnd(end -> {
                all.remove(registrant);
                threads.execute(() -> attempt("removed", () -> registrant.end(end)));
            });
            return registrant;
        });
    }

    /**
    * Returns the instances that are missing or have their own lease; one that another connection has taken over is left
    * to it. Callers with equal rights share a message to the leader.
    */
    private Stream<List<Held>> batches() {
        return all.stream().flatMap(Registrant::held).filter(held -> !catalog.sharedLeases().isShared(held.key()))
                .collect(Collectors.groupingBy(held -> held.caller().rights()))
                .values().stream()
                .flatMap(alike -> alike.stream().gather(Gatherers.windowFixed(ServiceCatalog.MAX_RENEWED_TOGETHER)));
    }

    private void restore(Held held) {
        if (attempt("restored", () -> held.holder().restore(held))) {
            restored.increment();
        }
    }

    private boolean hasPassed(Duration sinceRenewal) {
        return nanoTime.getAsLong() - renewedAtNanos > sinceRenewal.toNanos();
    }

    private boolean attempt(String verb, Runnable step) {
        try {
            return AuditContext.outside(() -> {
                step.run();
                return true;
            });
        } catch (RuntimeException e) {
            // The next round or the TTL makes up for any failure. The pipeline logs unexpected ones.
            log.debug("Nacos instances are not {} now: {}", verb, gate.problem(e).detail());
            return false;
        }
    }
}
