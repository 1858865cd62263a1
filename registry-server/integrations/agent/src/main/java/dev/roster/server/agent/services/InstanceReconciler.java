package dev.roster.server.agent.services;

import dev.roster.api.registry.CheckReportRequest;
import dev.roster.client.ApiCall;
import dev.roster.client.LeasedInstance;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.InstanceKey;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reconciles one instance with the servers: registers it, sends heartbeats and check results, and deregisters it. Its
 * own thread retries until that succeeds, including a removal during an outage. Thread-safe.
 */
final class InstanceReconciler {
    private static final int HEARTBEATS_PER_TTL = 3;
    private static final Duration RETRY = Duration.ofSeconds(1);
    private static final Logger log = LoggerFactory.getLogger(InstanceReconciler.class);

    private final String service;
    private final String id;
    private final RosterClient client;
    private final LeasedInstance leased;
    private final RunningCheck.Maker maker;
    private final ThreadFactory threads;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;
    private volatile boolean stopping;
    private volatile @Nullable String refusal;
    private volatile @Nullable Definition registered;

    // Guarded by this.
    private final Map<LocalCheck, RunningCheck> checks = new HashMap<>();
    private @Nullable Definition wanted;
    private boolean ended;

    InstanceReconciler(Definition first, RosterClient client, RunningCheck.Maker maker, ThreadFactory threads) {
        InstanceKey key = first.key();
        this.service = key.service().name().value();
        this.id = key.id().value();
        this.client = client.inNamespace(key.service().namespace().value()).retryingFor(RETRY);
        this.leased = this.client.leasedInstance(service, id);
        this.maker = maker;
        this.threads = threads;
        this.thread = threads.newThread(this::run);
        var _ = want(first);
        thread.start();
    }

    /**
     * Sets the desired state; returns false if the reconciler has already finished.
     *
     * @param definition null to deregister
     */
    synchronized boolean want(@Nullable Definition definition) {
        if (!ended && !Objects.equals(definition, wanted)) {
            wanted = definition;
            List<LocalCheck> now = definition == null ? List.of() : definition.checks();
            checks.entrySet().stream().filter(one -> !now.contains(one.getKey())).forEach(one -> one.getValue().stop());
            checks.keySet().retainAll(now);
            now.forEach(check -> checks.computeIfAbsent(check,
                    _ -> new RunningCheck(check, maker, result -> changed(check, result), threads)));
            news.release();
        }
        return !ended;
    }

    /** Makes one last attempt to deregister the instance. Returns the threads to join. */
    synchronized List<Thread> stop() {
        List<Thread> all = new ArrayList<>(checks.values().stream().map(RunningCheck::stop).toList());
        all.add(thread);
        stopping = true;
        var _ = want(null);
        return all;
    }

    boolean isRegistered() {
        return registered != null;
    }

    synchronized long criticalChecks() {
        return checks.values().stream().map(RunningCheck::result)
                .filter(result -> result != null && result.status() == CheckStatus.CRITICAL).count();
    }

    /** Returns why the servers reject the instance, null if they do not. */
    @Nullable
    String refusal() {
        return refusal;
    }

    private void changed(LocalCheck check, Result result) {
        log.info("The check {} of {} is {}: {}", check.id(), this, result.status().name().toLowerCase(Locale.ROOT),
                result.output());
        if (news.availablePermits() == 0) {
            news.release();
        }
    }

    private void run() {
        try {
            while (true) {
                news.drainPermits();
                Definition now = wanted();
                if (now == null && remove() && end()) {
                    return;
                }
                Duration pause = now == null ? RETRY : keep(now);
                var _ = news.tryAcquire(pause.toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            log.debug("{} is no longer kept registered", this);
        }
    }

    private synchronized @Nullable Definition wanted() {
        return wanted;
    }

    private synchronized boolean end() {
        ended = wanted == null;
        return ended;
    }

    /** Registers or renews the instance; returns the delay until the next run. */
    private Duration keep(Definition definition) {
        Duration heartbeat = definition.ttl().dividedBy(HEARTBEATS_PER_TTL);
        boolean known = definition.equals(registered);
        try {
            if (known) {
                leased.renew();
            } else {
                // An attempt without a response may still have replaced the registration.
                registered = null;
                leased.register(definition.registration());
                registered = definition;
                log.info("Registered {}", this);
            }
            definition.checks().forEach(this::report);
            refusal = null;
            return heartbeat;
        } catch (RosterRejectedException e) {
            if (known && e.problem().status() == 404) {
                registered = null;
                return Duration.ZERO;
            }
            if (refusal == null) {
                log.error("The servers reject {}: {}", this, e.getMessage());
            }
            refusal = "The servers reject " + this + ": " + e.getMessage();
            return heartbeat;
        } catch (RosterException e) {
            log.debug("Could not report {} to any server", this, e);
            return heartbeat.compareTo(RETRY) < 0 ? heartbeat : RETRY;
        }
    }

    private void report(LocalCheck check) {
        Result result = resultOf(check);
        if (result != null) {
            client.api()
                    .tell(ApiCall
                            .put("/namespaces/{namespace}/services/{service}/instances/{id}/checks/{check}",
                                    client.namespace(), service, id, check.id().value())
                            .body(new CheckReportRequest(
                                    dev.roster.api.registry.CheckStatus.valueOf(result.status().name()),
                                    result.printableOutput())));
        }
    }

    private synchronized @Nullable Result resultOf(LocalCheck check) {
        RunningCheck running = checks.get(check);
        return running == null ? null : running.result();
    }

    /** Deregisters the instance; returns whether no retry is needed. */
    private boolean remove() {
        leased.release();
        registered = null;
        refusal = null;
        try {
            client.registry().deregister(service, id);
            log.info("Deregistered {}", this);
            return true;
        } catch (RosterException e) {
            boolean last = stopping || e instanceof RosterRejectedException;
            if (last && !(e instanceof RosterRejectedException rejected && rejected.problem().status() == 404)) {
                log.warn("{} was not deregistered, and expires after its TTL: {}", this, e.getMessage());
            }
            return last;
        }
    }

    @Override
    public String toString() {
        return "the instance " + id + " of " + service;
    }
}
