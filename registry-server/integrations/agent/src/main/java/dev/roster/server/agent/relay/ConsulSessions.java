package dev.roster.server.agent.relay;

import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.SavedList;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.registry.instance.AgentChecks;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedSet;
import java.util.Set;
import java.util.concurrent.ThreadFactory;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reports that the host is alive, so that its Consul sessions do not end. The servers know the sessions. The agent knows
 * only which credentials have created or renewed some, and reports with each until none is left. Thread-safe.
 */
public final class ConsulSessions implements AutoCloseable {

    /** Limit (Agent): Tokens and passwords with Consul sessions at one agent. */
    static final int MAX_CALLERS = 1000;

    /** Stands for the agent's own token, which may change. No header has this value. */
    private static final String OWN = "\n";

    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Logger log = LoggerFactory.getLogger(ConsulSessions.class);

    private final ConsulReports reports;
    private final SavedList<String> store;
    private final Supplier<String> own;
    private final ThreadFactory threads;

    // Guarded by this.
    private final Map<String, Thread> reporters = new HashMap<>();
    /** Credentials that may have a session which their report in flight does not count. */
    private final Set<String> renewed = new HashSet<>();
    /** The ids of the tokens that last had sessions, the oldest first. */
    private final SequencedSet<String> recent;
    /** Those of an earlier run that no caller has sent again. */
    private final Set<String> awaited;
    private boolean closed;

    /**
     * Resumes the reports of an earlier run.
     *
     * @param own gives the agent's own Authorization header, or ""
     */
    public ConsulSessions(ConsulReports reports, AnswerCache store, Supplier<String> own, ThreadFactory threads) {
        this.reports = reports;
        this.store = new SavedList<>(store, "sessions-1", String[].class);
        this.own = own;
        this.threads = threads;
        this.recent = new LinkedHashSet<>(this.store.read());
        this.awaited = new HashSet<>(recent);
        awaited.remove("");
        if (!recent.isEmpty()) {
            start(OWN);
        }
    }

    /** Reports with credentials for which a server has accepted a session. Returns false if there are too many. */
    boolean keepAlive(String authorization) {
        String id = TokenIdentity.idOf(authorization);
        synchronized (this) {
            if (!reporters.containsKey(authorization) && reporters.size() >= MAX_CALLERS) {
                return false;
            }
            start(authorization);
            boolean isSaved = recent.contains(id);
            recent.addLast(id);
            if (isSaved) {
                return true;
            }
            if (recent.size() > MAX_CALLERS) {
                recent.removeFirst();
            }
            store.write(List.copyOf(recent));
        }
        flush();
        return true;
    }

    /** After a restart, reports with a caller's token if that had sessions. */
    synchronized void noteCaller(String authorization) {
        if (!awaited.isEmpty() && awaited.remove(TokenIdentity.idOf(authorization))) {
            start(authorization);
        }
    }

    void flush() {
        store.flush();
    }

    private synchronized void start(String credentials) {
        if (reporters.containsKey(credentials)) {
            renewed.add(credentials);
        } else if (!closed) {
            Thread thread = threads.newThread(() -> run(credentials));
            reporters.put(credentials, thread);
            thread.start();
        }
    }

    private void run(String credentials) {
        try {
            while (true) {
                try {
                    if (!continues(credentials, report(credentials))) {
                        return;
                    }
                    Thread.sleep(AgentChecks.REPORT_EVERY);
                } catch (IOException | UncheckedIOException e) {
                    log.debug("Could not report for Consul sessions", e);
                    Thread.sleep(RETRY);
                }
            }
        } catch (InterruptedException e) {
            log.debug("Consul sessions are no longer kept alive");
        }
    }

    /** Returns whether the credentials still have sessions. */
    private boolean report(String credentials) throws IOException {
        Optional<Integer> count = reports.sendForSessions(credentials.equals(OWN) ? own.get() : credentials);
        if (count.isEmpty() && !credentials.equals(OWN)) {
            log.warn("The servers now deny credentials that have Consul sessions. These end unless their clients renew"
                    + " them, or roster.agent.token-file has the role application on all keys");
            start(OWN);
        }
        return count.orElse(0) > 0;
    }

    private synchronized boolean continues(String credentials, boolean hasSessions) {
        if (!renewed.remove(credentials) && !hasSessions) {
            reporters.remove(credentials);
            return false;
        }
        return !closed;
    }

    @Override
    public synchronized void close() {
        closed = true;
        reporters.values().forEach(Thread::interrupt);
    }
}
