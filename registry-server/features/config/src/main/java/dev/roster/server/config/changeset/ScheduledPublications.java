package dev.roster.server.config.changeset;

import dev.roster.server.platform.Turns;
import dev.roster.server.platform.Turns.Turn;
import dev.roster.server.security.AuditContext;
import dev.roster.server.security.AuditLog;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Reauthorization;
import dev.roster.server.store.StoreException.UpgradeInProgressException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.InstantSource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Publishes change sets when they are due, on behalf of the user who scheduled them. Runs on every member; the store's
 * compares ensure that each is published once. Not thread-safe.
 */
public final class ScheduledPublications {

    private static final String ADDRESS = "(schedule)";

    private static final Logger log = LoggerFactory.getLogger(ScheduledPublications.class);

    private final ChangeSetPublisher publisher;
    private final Reauthorization authors;
    private final AuditLog audit;
    private final Turns turns;
    private final Counter done;
    private final Counter failed;

    /**
     * Creates the job; nothing happens until {@link #round} is called.
     *
     * @param authors looks up the current permissions of the user who scheduled a change set
     * @param threads run the publications, so that a hanging Git host or secret store blocks no other namespace
     */
    public ScheduledPublications(ChangeSetPublisher publisher, Reauthorization authors, AuditLog audit,
            Executor threads, InstantSource clock, MeterRegistry meters) {
        this.turns = Turns.oneOfEachHost(threads, clock);
        this.publisher = publisher;
        this.authors = authors;
        this.audit = audit;
        this.done = counter(meters, "done");
        this.failed = counter(meters, "failed");
    }

    private static Counter counter(MeterRegistry meters, String outcome) {
        return Counter.builder("roster.config.scheduled")
                .description("Scheduled change sets that came due: done or failed")
                .tag("outcome", outcome).register(meters);
    }

    /** Publishes the change sets that are due. After a store failure they are retried in the next round. */
    public void round() {
        turns.round(() -> publisher.due().stream()
                .collect(Collectors.groupingBy(ChangeSetKey::namespace, LinkedHashMap::new, Collectors.toList()))
                .entrySet().stream()
                .map(due -> new Turn(due.getKey(), due.getKey(), () -> publishInOrder(due.getValue())))
                .toList());
    }

    /** A store failure stops the rest, because a later change set may depend on an earlier one. */
    private void publishInOrder(List<ChangeSetKey> keys) {
        for (ChangeSetKey key : keys) {
            try {
                publish(key);
            } catch (UpgradeInProgressException e) {
                log.debug("Change set {} waits until the upgrade is finalized", key, e);
            }
        }
    }

    private void publish(ChangeSetKey key) {
        Optional<String> by = publisher.scheduledBy(key);
        if (by.isEmpty()) {
            return;
        }
        Caller author = authors.named(by.get(), ADDRESS);
        AuditContext.Act act = new AuditContext.Act(author, "config.publish-scheduled",
                Map.of("namespace", key.namespace().value(), "changeSet", Long.toString(key.id())), null);
        AuditContext.during(act, () -> publisher.publishDue(author, key)).ifPresent(set -> {
            String failure = set.failure();
            (failure == null ? done : failed).increment();
            audit.record(act, failure == null ? AuditLog.DONE : "failed");
            if (failure != null) {
                log.warn("Change set {} was due and could not be published: {}", key, failure);
            }
        });
    }
}
