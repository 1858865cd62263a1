package dev.roster.server.security.audit;

import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditSink;
import dev.roster.server.security.Caller;
import dev.roster.server.security.Role;
import dev.roster.server.store.Operation;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.Txn;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues the entries that no store change carries: denied or failed actions, failed logins, and actions outside the
 * store. They are stored in batches; a crash loses the latest, which remain in the logger's output.
 *
 * <p>Unauthenticated clients can cause such entries at will, so at most {@link #MAX_LOGINS} failed logins a minute are
 * kept and {@link #MAX_WAITING} entries are queued. An entry records how many were omitted.
 */
public final class AuditQueue implements AuditSink {

    /** Failed logins kept per minute and member, so that they cannot crowd out other entries. */
    static final int MAX_LOGINS = 60;

    /**
     * Limit (Security): Audit entries that wait at a member while the store is unavailable.
     *
     * <p>The queue's capacity: about a megabyte.
     */
    static final int MAX_WAITING = 1000;

    /** Capacity reserved for admins, so that a flood of denials cannot crowd out their actions. */
    private static final int RESERVED = 200;

    private static final int BATCH = 200;

    /** Approximate limit on changes per batch; each has at most 2 KiB, and a command 2 MB. */
    private static final int MAX_CHANGES = 500;

    private static final Duration WINDOW = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(AuditQueue.class);

    private final AuditWriter writer;
    private final InstantSource clock;
    private final Counter leftOut;
    private final Deque<AuditEntry> waiting = new ArrayDeque<>();
    private Instant windowEnd = Instant.MIN;
    private int logins;
    private long omitted;

    /** Creates the queue; nothing is stored until {@link #flush} is called. */
    public AuditQueue(AuditWriter writer, InstantSource clock, MeterRegistry meters) {
        this.writer = writer;
        this.clock = clock;
        this.leftOut = Counter.builder("roster.audit.omitted")
                .description("Audit entries dropped because there were too many")
                .register(meters);
    }

    @Override
    public void add(Deed deed) {
        Caller caller = deed.caller();
        AuditEntry entry = writer.entry(deed);
        int room = caller != null && caller.may(Role.ADMIN, AccessScope.EVERYWHERE)
                ? MAX_WAITING
                : MAX_WAITING - RESERVED;
        synchronized (waiting) {
            if (waiting.size() >= room || (caller == null && isTooOften())) {
                omitted++;
                leftOut.increment();
            } else {
                waiting.addLast(entry);
            }
        }
    }

    private boolean isTooOften() {
        Instant now = clock.instant();
        if (!now.isBefore(windowEnd)) {
            windowEnd = now.plus(WINDOW);
            logins = 0;
        }
        return ++logins > MAX_LOGINS;
    }

    /** Stores one batch of queued entries. If the write fails, they are queued again. */
    public void flush(Store store) {
        List<AuditEntry> batch = take();
        if (batch.isEmpty()) {
            return;
        }
        try {
            List<Operation> puts = new ArrayList<>();
            batch.forEach(entry -> puts.add(writer.put(entry).withoutPrevious()));
            Outcome.await(store.commit(new Txn(List.of(), puts, List.of())));
        } catch (StoreException e) {
            log.debug("The audit log waits for the store: {}", e.getMessage());
            synchronized (waiting) {
                batch.reversed().forEach(waiting::addFirst);
            }
        }
    }

    private List<AuditEntry> take() {
        List<AuditEntry> batch = new ArrayList<>();
        synchronized (waiting) {
            int changes = 0;
            while (batch.size() < BATCH && changes < MAX_CHANGES && !waiting.isEmpty()) {
                AuditEntry entry = waiting.removeFirst();
                changes += entry.changes().size();
                batch.add(entry);
            }
            if (omitted > 0) {
                batch.add(writer.own("audit.omit", Map.of("entries", Long.toString(omitted))));
                omitted = 0;
            }
        }
        return batch;
    }
}
