package dev.roster.server.api.registry;

import dev.roster.server.inventory.ProtocolReaders;
import dev.roster.server.problem.ProblemException;
import dev.roster.server.problem.ProblemKind;
import dev.roster.server.problem.ProblemReport;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.security.Caller;
import dev.roster.server.subscriber.ClusterSubscribers;
import dev.roster.server.subscriber.ClusterSubscribers.AckStatus;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.function.Supplier;
import org.springframework.stereotype.Component;

/** Lets drain requests wait for acknowledgements, each on its own virtual thread, and counts the outcomes. */
@Component
final class Drains {

    /** Maximum waiting requests: each polls all members several times a second. */
    static final int MAX_WAITING = 200;

    /** Maximum subscribers listed in a response. */
    static final int MAX_PENDING = 100;

    private static final Duration RETRY_AFTER = Duration.ofSeconds(1);

    private final ClusterSubscribers audience;
    private final ProtocolReaders readers;
    private final Semaphore places = new Semaphore(MAX_WAITING);
    private final Counter acknowledged;
    private final Counter overdue;

    Drains(ClusterSubscribers audience, ProtocolReaders readers, MeterRegistry meters) {
        this.readers = readers;
        this.audience = audience;
        this.acknowledged = counter(meters, "acknowledged");
        this.overdue = counter(meters, "deadline");
        Gauge.builder("roster.registry.drains.waiting", places, free -> MAX_WAITING - free.availablePermits())
                .description("Drains that wait for acknowledgements").register(meters);
    }

    private static Counter counter(MeterRegistry meters, String outcome) {
        return Counter.builder("roster.registry.drains").description("Finished drains: acknowledged or deadline")
                .tag("outcome", outcome).register(meters);
    }

    /**
     * Changes an instance, and waits until all subscribers of its service have acknowledged the change.
     *
     * @param change makes the change, and returns its revision
     * @throws ProblemException if too many requests are waiting; nothing is changed then
     */
    AckStatus drain(Caller caller, InstanceKey instance, Supplier<Long> change, Duration patience) {
        if (!places.tryAcquire()) {
            throw new ProblemException(ProblemReport
                    .of(ProblemKind.OVERLOADED, "This member has reached its limit of waiting drains: " + MAX_WAITING)
                    .withRetryAfter(RETRY_AFTER));
        }
        try {
            long revision = change.get();
            CompletableFuture<ProtocolReaders.Listing> clients = readers.request(caller, instance.service().place());
            AckStatus late = audience.await(caller, instance.service(), revision, patience, MAX_PENDING);
            (late.isNobody() ? acknowledged : overdue).increment();
            // Protocol clients never acknowledge: they are counted, and do not affect the outcome.
            return new AckStatus(late.acknowledging(), late.silent() + clients.join().readers().size(), late.found(),
                    late.subscribers(), late.unheard());
        } finally {
            places.release();
        }
    }
}
