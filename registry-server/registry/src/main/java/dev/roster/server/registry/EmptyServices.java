package dev.roster.server.registry;

import dev.roster.server.store.Compare;
import dev.roster.server.store.Key;
import dev.roster.server.store.Operation.DeleteKeys;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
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

    /** Checks every service once. */
    public void sweep() {
        long now = nanoTime.getAsLong();
        Map<ServiceKey, EmptySince> next = new HashMap<>();
        new RegistryView(store.view()).forEachEmptyService(service -> {
            if (!service.definition().persistent()) {
                EmptySince before = empty.get(service.key());
                next.put(service.key(), before != null && before.revision() == service.revision()
                        ? before
                        : new EmptySince(service.revision(), now));
            }
        });
        empty = next;
        next.forEach((service, since) -> {
            if (now - since.nanos() >= keep.toNanos()) {
                remove(service, since.revision());
            }
        });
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
