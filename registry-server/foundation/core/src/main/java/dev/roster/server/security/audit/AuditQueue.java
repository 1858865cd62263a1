package dev.roster.server.security.audit;

import dev.roster.server.platform.FairLimit;
import dev.roster.server.security.AccessScope;
import dev.roster.server.security.AuditLog;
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
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues the entries that no store change carries: denied or failed actions, failed logins, and actions outside the
 * store. They are stored in batches; a crash loses the latest, which remain in the logger's output.
 *
 * <p>Unauthenticated clients can cause such entries at will, so at most {@link #MAX_LOGINS} failed logins a minute are
 * kept and {@link #MAX_WAITING} entries are queued. On a nearly full disk every caller is limited. An entry records how many
 * were omitted.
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

    /** Entries of a caller that are kept per hour while the disk is nearly full: of failed calls, and of others. */
    static final int MAX_FAILED_ON_LOW_DISK = 60;
    private static final int MAX_DONE_ON_LOW_DISK = 600;
    private static final Duration LOW_DISK_WINDOW = Duration.ofHours(1);

    private static final int BATCH = 200;

    /** Approximate limit on changes per batch; each has at most 2 KiB, and a command 2 MB. */
    private static final int MAX_CHANGES = 500;

    private static final Duration WINDOW = Duration.ofMinutes(1);

    private static final Logger log = LoggerFactory.getLogger(AuditQueue.class);

    private final AuditWriter writer;
    private final InstantSource clock;
    private final Counter leftOut;
    private final Deque<AuditEntry> waiting = new ArrayDeque<>();
    private final FairLimit<String> places = new FairLimit<>(MAX_WAITING - RESERVED);
    private final BooleanSupplier diskIsLow;
    private final Rate logins = new Rate(WINDOW);
    private final Rate onLowDisk = new Rate(LOW_DISK_WINDOW);
    private final Rate omissions = new Rate(WINDOW);
    private long omitted;

    /** Creates the queue; nothing is stored until {@link #flush} is called. */
    public AuditQueue(AuditWriter writer, BooleanSupplier diskIsLow, InstantSource clock, MeterRegistry meters) {
        this.diskIsLow = diskIsLow;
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
        boolean admin = caller != null && caller.may(Role.ADMIN, AccessScope.EVERYWHERE);
        synchronized (waiting) {
            boolean hasRoom = admin ? waiting.size() < MAX_WAITING : places.room(entry.caller()) > 0;
            if (!hasRoom || isTooOften(deed)) {
                omitted++;
                leftOut.increment();
            } else {
                waiting.addLast(entry);
                places.take(entry.caller(), 1);
            }
        }
    }

    private boolean isTooOften(Deed deed) {
        Caller caller = deed.caller();
        if (!diskIsLow.getAsBoolean()) {
            return caller == null && logins.exceeds("", MAX_LOGINS);
        }
        boolean done = deed.outcome().equals(AuditLog.DONE);
        return onLowDisk.exceeds(done + (caller == null ? "" : caller.name()),
                done ? MAX_DONE_ON_LOW_DISK : MAX_FAILED_ON_LOW_DISK);
    }

    /** Counts events by their source, in fixed windows. */
    private final class Rate {
        private final Duration window;
        private final Map<String, Integer> counts = new HashMap<>();
        private Instant end = Instant.MIN;

        Rate(Duration window) {
            this.window = window;
        }

        boolean exceeds(String source, int most) {
            Instant now = clock.instant();
            if (!now.isBefore(end)) {
                end = now.plus(window);
                counts.clear();
            }
            return counts.merge(source, 1, Integer::sum) > most;
        }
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
                batch.forEach(entry -> places.take(entry.caller(), 1));
            }
        }
    }

    private List<AuditEntry> take() {
        List<AuditEntry> batch = new ArrayList<>();
        synchronized (waiting) {
            int changes = 0;
            while (batch.size() < BATCH && changes < MAX_CHANGES && !waiting.isEmpty()) {
                AuditEntry entry = waiting.removeFirst();
                places.give(entry.caller(), 1);
                changes += entry.changes().size();
                batch.add(entry);
            }
            if (omitted > 0 && !(diskIsLow.getAsBoolean() && omissions.exceeds("", 1))) {
                batch.add(writer.own("audit.omit", Map.of("entries", Long.toString(omitted))));
                omitted = 0;
            }
        }
        return batch;
    }
}
