package dev.roster.server.registry;

import dev.roster.server.registry.instance.Check;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.InstanceKey;
import dev.roster.server.store.ChangeCursor;
import dev.roster.server.store.Key;
import dev.roster.server.store.KeyEvent;
import dev.roster.server.store.Outcome;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Marks a TTL check critical as soon as its report's lease expires. The leader does this, because the member assigned
 * to the instance may be dead for seconds before another takes over. Followers keep each expiry until it is recorded,
 * in case they become leader. An expiry missed here is left to the assigned member.
 *
 * <p>Call {@link #tick} from one thread, several times a second.
 */
public final class ExpiredCheckReports implements AutoCloseable {

    /** Limits the writes per tick, so that a mass failure does not fill the store's queue. */
    private static final int MAX_RECORDED_TOGETHER = 256;

    private static final Logger log = LoggerFactory.getLogger(ExpiredCheckReports.class);

    private final Store store;
    private final InstanceHealth health;
    private final BooleanSupplier leads;
    private final Runnable recorded;

    /** Report keys with the revision at which they expired, oldest first. */
    private final Map<Key, Revision> lapses = new LinkedHashMap<>();
    private volatile ChangeCursor cursor;

    /**
     * Creates the tracker.
     *
     * @param recorded called for each check that was marked critical
     */
    public ExpiredCheckReports(Store store, InstanceHealth health, BooleanSupplier leads, Runnable recorded) {
        this.store = store;
        this.health = health;
        this.leads = leads;
        this.recorded = recorded;
        this.cursor = fromNow(store);
    }

    private record Overdue(InstanceKey instance, Check check) {}

    /** Returns whether a report exists or has expired. Until then, {@link #tick} has nothing to do. */
    public boolean hasReports() {
        boolean exist = !store.view().read(RegistryKeys.reports(), 1).keys().isEmpty();
        follow();
        return exist || !lapses.isEmpty();
    }

    /** Collects expired reports, and records them if this member is the leader. */
    public void tick() {
        try {
            follow();
            List<Overdue> overdue = oldest();
            if (!overdue.isEmpty() && leads.getAsBoolean()) {
                record(overdue);
            }
        } catch (StoreException e) {
            log.debug("Lapsed reports are left to the next tick", e);
        }
    }

    @Override
    public void close() {
        cursor.close();
    }

    private static ChangeCursor fromNow(Store store) {
        return store.cursor(List.of(RegistryKeys.reports()), store.view().revision(), () -> {});
    }

    private void follow() {
        long now = store.view().revision().value();
        try {
            boolean more = true;
            while (more) {
                more = cursor.read(now, this::note) && cursor.position().value() < now;
            }
        } catch (RevisionCompactedException e) {
            cursor.close();
            lapses.clear();
            cursor = fromNow(store);
        }
    }

    private boolean note(Revision revision, List<KeyEvent> events) {
        for (KeyEvent event : events) {
            if (event.current() == null) {
                lapses.put(event.key(), revision);
            } else {
                lapses.remove(event.key());
            }
        }
        return true;
    }

    /** Returns the oldest unrecorded expiries, and drops obsolete ones on the way. */
    private List<Overdue> oldest() {
        List<Overdue> found = new ArrayList<>();
        var each = lapses.entrySet().iterator();
        while (each.hasNext() && found.size() < MAX_RECORDED_TOGETHER) {
            var lapse = each.next();
            overdue(lapse.getKey(), lapse.getValue()).ifPresentOrElse(found::add, each::remove);
        }
        return found;
    }

    /** An instance written after the expiry may be a new one, which gets a full TTL for its first report. */
    private Optional<Overdue> overdue(Key report, Revision ended) {
        InstanceKey key = RegistryKeys.reporter(report);
        return new RegistryView(store.view()).findInstance(key).filter(instance -> instance.revision() < ended.value())
                .stream().flatMap(instance -> instance.checks().stream())
                .filter(state -> state.status() != CheckStatus.CRITICAL).map(CheckState::check)
                .filter(check -> check.method() instanceof CheckMethod.Report
                        && RegistryKeys.of(key, check.id()).equals(report))
                .findFirst().map(check -> new Overdue(key, check));
    }

    private void record(List<Overdue> overdue) {
        List<CompletableFuture<Boolean>> changes = overdue.stream()
                .map(one -> health.expire(one.instance(), one.check())).toList();
        for (CompletableFuture<Boolean> change : changes) {
            if (Outcome.await(change)) {
                recorded.run();
            }
        }
    }
}
