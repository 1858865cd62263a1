package dev.roster.server.registry;

import dev.roster.server.registry.name.ServiceKey;
import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyRange;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Removes the definitions of non-persistent services that have had no instance for a long time. An undefined service
 * needs no removal: it disappears with its last instance.
 *
 * <p>Every member sweeps and measures on its own clock from when it first saw the service empty, so clock skew does not
 * matter and a restart resets the timers. The first member to reach the limit removes the service if it is unchanged
 * and still empty. Call {@link #sweep} from one thread every few seconds; an instance that comes and goes between
 * sweeps is missed.
 */
public final class EmptyServices {
    private static final Logger log = LoggerFactory.getLogger(EmptyServices.class);

    private final Store store;
    private final Duration keep;
    private final LongSupplier nanoTime;
    private final Counter removed;
    private Map<ServiceKey, EmptySince> empty = new HashMap<>();
    private @Nullable Revision swept;

    /**
     * Creates the sweeper.
     *
     * @param keep how long a service stays without an instance
     * @param nanoTime a monotonic clock
     * @param meters counts the removals
     */
    public EmptyServices(Store store, Duration keep, LongSupplier nanoTime, MeterRegistry meters) {
        this.store = store;
        this.keep = keep;
        this.nanoTime = nanoTime;
        this.removed = Counter.builder("roster.registry.services.removed")
                .description("Services that were removed because they had no instance for too long").register(meters);
    }

    /**
     * When a service was first seen empty.
     *
     * @param revision of its definition; redefining the service resets the timer
     * @param nanos when
     */
    private record EmptySince(long revision, long nanos) {}

    /** Checks the services that were empty or have changed. */
    public void sweep() {
        long now = nanoTime.getAsLong();
        Map<ServiceKey, EmptySince> next = new HashMap<>();
        ReadView view = store.view();
        new RegistryView(view).forEachEmptyService(candidates(view), service -> {
            if (!service.definition().persistent()) {
                EmptySince before = empty.get(service.key());
                next.put(service.key(), before != null && before.revision() == service.revision()
                        ? before
                        : new EmptySince(service.revision(), now));
            }
        });
        empty = next;
        swept = view.revision();
        next.forEach((service, since) -> {
            if (now - since.nanos() >= keep.toNanos()) {
                remove(service, since.revision());
            }
        });
    }

    private Collection<ServiceKey> candidates(ReadView view) {
        Revision since = swept;
        if (since == null) {
            return new RegistryView(view).serviceKeys();
        }
        Set<ServiceKey> services = new HashSet<>(empty.keySet());
        try {
            for (KeyRange range : List.of(RegistryKeys.all(), RegistryKeys.unhealthy())) {
                view.changes(range, since, (_, events) -> {
                    events.stream().filter(event -> event.current() == null || RegistryKeys.isDefinition(event.key()))
                            .forEach(event -> services.add(RegistryKeys.service(event.key())));
                    return true;
                });
            }
            return services;
        } catch (RevisionCompactedException _) {
            return new RegistryView(view).serviceKeys();
        }
    }

    private void remove(ServiceKey service, long revision) {
        Key key = RegistryKeys.of(service);
        Txn removal = new Txn(
                List.of(Compare.modifiedAt(key, new Revision(revision)),
                        KnownServices.empty(RegistryKeys.instances(service)),
                        KnownServices.empty(RegistryKeys.unhealthy(service))),
                List.of(new DeleteKeys(key).withoutPrevious()), List.of());
        try {
            if (Outcome.await(store.commit(removal)).succeeded()) {
                removed.increment();
                log.info("Service {} is removed: it has had no instance for {}", service, keep);
            }
        } catch (StoreException e) {
            log.debug("Service {} is not removed now, trying again", service, e);
        }
    }
}
