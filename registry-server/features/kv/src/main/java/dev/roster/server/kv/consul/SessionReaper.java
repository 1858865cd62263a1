package dev.roster.server.kv.consul;

import dev.roster.server.security.AuditContext;
import dev.roster.server.store.ReadView;
import dev.roster.server.store.Revision;
import dev.roster.server.store.Store;
import dev.roster.server.store.StoreException;
import dev.roster.server.store.StoreException.RevisionCompactedException;
import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends sessions that have expired or whose checks fail; lease expiry only deletes a key and cannot release locks. Runs
 * on the leader, though several reapers do no harm. Reads all sessions once and then follows the history. Not
 * thread-safe.
 */
public final class SessionReaper {

    /** Maximum number of sessions ended concurrently in a round. */
    private static final int MAX_ENDINGS = 256;

    /** Maximum number of sessions whose checks are evaluated in a round. */
    private static final int MAX_CHECKED = 1000;

    private static final Logger log = LoggerFactory.getLogger(SessionReaper.class);

    private final Store store;
    private final EntrySessions sessions;
    private final Layout layout;
    private final BiPredicate<String, String> healthy;
    private final Executor threads;
    private final Counter lapsed;
    private final Counter failed;

    /** Sessions to end, each with the counter for its cause. */
    private final Map<String, Counter> doomed = new LinkedHashMap<>();

    /** Sessions with checks, in round-robin order. */
    private final SequencedSet<String> checked = new LinkedHashSet<>();
    private @Nullable Revision followed;

    /** Creates the reaper; {@code healthy} tests whether a check (by node and id) exists and is not critical. */
    public SessionReaper(Store store, EntrySessions sessions, BiPredicate<String, String> healthy, Executor threads,
            MeterRegistry meters) {
        this.store = store;
        this.sessions = sessions;
        this.layout = sessions.layout();
        this.healthy = healthy;
        this.threads = threads;
        this.lapsed = counter("ttl", meters);
        this.failed = counter("check", meters);
    }

    private static Counter counter(String cause, MeterRegistry meters) {
        return Counter.builder("roster.consul.sessions.invalidated")
                .description("Consul sessions invalidated by this member: ttl or check").tag("cause", cause)
                .register(meters);
    }

    /** Ends the sessions that are due, and waits for that. For the leader. */
    public void reap() {
        try {
            ReadView view = store.view();
            follow(view);
            judgeChecks(view);
        } catch (RevisionCompactedException e) {
            reset();
        } catch (StoreException e) {
            log.debug("Session checks cannot be evaluated now", e);
        }
        doomed.entrySet().stream().limit(MAX_ENDINGS)
                .map(one -> CompletableFuture.runAsync(() -> end(one.getKey(), one.getValue()), threads)).toList()
                .forEach(CompletableFuture::join);
    }

    /** Drops what was learned as the leader; the next round reads everything again. */
    public void reset() {
        followed = null;
        doomed.clear();
        checked.clear();
    }

    private void follow(ReadView view) {
        if (followed == null) {
            view.scan(layout.sessions.below(""), stored -> {
                note(view, layout.sessions.nameOf(stored.key()));
                return true;
            });
        } else {
            for (Layout.Area area : List.of(layout.sessions, layout.alive, layout.agents)) {
                view.changes(area.below(""), followed, (_, events) -> {
                    events.stream().map(event -> area.nameOf(event.key()))
                            .forEach(name -> note(view, name.substring(name.lastIndexOf('/') + 1)));
                    return true;
                });
            }
        }
        followed = view.revision();
    }

    private void note(ReadView view, String id) {
        Optional<Session.Terms> terms = termsOf(view, id);
        if (terms.isEmpty()) {
            doomed.remove(id);
            checked.remove(id);
        } else if (view.find(layout.alive.key(id)).isEmpty()) {
            doomed.put(id, lapsed);
        } else if (hasLostAgent(view, id, terms.get())) {
            doomed.put(id, failed);
        } else if (!terms.get().checks().isEmpty()) {
            checked.add(id);
        }
    }

    private boolean hasLostAgent(ReadView view, String id, Session.Terms terms) {
        return view.find(layout.alive.key(id)).filter(alive -> alive.value().equals(Layout.WITH_AGENT)).isPresent()
                && view.find(layout.agentOf(terms.node()).key(id)).isEmpty();
    }

    private Optional<Session.Terms> termsOf(ReadView view, String id) {
        return view.find(layout.sessions.key(id)).map(Session::decode).map(Session::terms);
    }

    private void judgeChecks(ReadView view) {
        for (String id : checked.stream().limit(MAX_CHECKED).toList()) {
            checked.addLast(id);
            termsOf(view, id)
                    .filter(terms -> !terms.checks().stream().allMatch(check -> healthy.test(terms.node(), check)))
                    .ifPresent(_ -> doomed.putIfAbsent(id, failed));
        }
    }

    private void end(String id, Counter cause) {
        try {
            if (AuditContext.outside(() -> sessions.end(id, (_, _) -> {}))) {
                cause.increment();
            }
        } catch (StoreException e) {
            log.debug("Session {} is ended in a later round", id, e);
        }
    }
}
