package dev.roster.server.agent.services;

import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.instance.AgentChecks.LocalDefinition;
import dev.roster.server.registry.instance.AgentChecks;
import dev.roster.server.registry.instance.CheckStatus;
import dev.roster.server.registry.name.CheckId;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Runs the checks of one of the {@link ConsulServices}, and reports on its own thread until it is gone. Thread-safe. */
final class ConsulService {

    private static final Duration RETRY = Duration.ofSeconds(1);

    /** Denied reports would otherwise fill the servers' logs. */
    private static final Duration RETRY_WHEN_DENIED = Duration.ofSeconds(30);

    /** After a day of denials the checks end: the agent cannot learn that the service was removed. */
    private static final long MAX_DENIALS = Duration.ofDays(1).dividedBy(RETRY_WHEN_DENIED);

    private static final Logger log = LoggerFactory.getLogger(ConsulService.class);

    private final String service;
    private final String instance;
    private final Context context;
    private final Semaphore news = new Semaphore(0);
    private final Thread thread;
    private volatile @Nullable String trouble;
    private volatile boolean agentStops;

    // Confined to the thread.
    private boolean prefersOwnToken;
    private long denials;

    // Guarded by this.
    private final Map<String, Running> checks = new LinkedHashMap<>();
    private String registrant;
    private @Nullable String authorization;
    /** Counts assignments, so that the receipt of an earlier report does not undo one. */
    private long version;
    private boolean stopped;
    private @Nullable String stamp;
    private boolean wasOutdated;
    private long criticalReports;
    private boolean isDueForRemoval;

    /**
     * What all services share.
     *
     * @param serving opens once the agent serves its clients
     */
    record Context(ConsulServices.Sender sender, Supplier<String> own, Function<LocalDefinition, Result> probe,
            ThreadFactory threads, Receipts receipts, CountDownLatch serving) {}

    /** Takes a receipt, and calls {@link #apply}. */
    interface Receipts {
        void accept(ConsulService service, long version, AgentChecks.Receipt receipt);
    }

    /**
     * What outlasts a restart.
     *
     * @param registrant the {@linkplain TokenIdentity#idOf id} of the credentials that registered it
     */
    record Saved(String service, String instance, String registrant, List<LocalDefinition> checks,
            @Nullable String stamp) {

        List<String> key() {
            return List.of(service, instance);
        }
    }

    private final class Running {
        private final LocalDefinition definition;
        private final RunningCheck check;

        /** After a restart the servers have an old result, which a report would bring back into use. */
        private volatile boolean isUnconfirmed;

        Running(LocalDefinition definition, boolean restored) {
            this.definition = definition;
            this.isUnconfirmed = restored;
            CheckId id = new CheckId(definition.check().id());
            boolean startsHealthy = definition.check().startsHealthy() && !restored;
            this.check = new RunningCheck(id, definition.check().schedule(), startsHealthy, () -> {
                context.serving().await();
                Result result = context.probe().apply(definition);
                isUnconfirmed = isUnconfirmed && result.status() == CheckStatus.CRITICAL;
                return result;
            }, result -> {
                log.info("The check {} of {} is {}: {}", id, ConsulService.this,
                        result.status().name().toLowerCase(Locale.ROOT), result.output());
                news.release();
            }, context.threads());
        }

        AgentChecks.Result result() {
            Result result = check.result();
            return new AgentChecks.Result(definition.check().id(), result == null ? null : result.status(),
                    result == null ? "" : result.printableOutput());
        }
    }

    ConsulService(Saved saved, Context context) {
        this.service = saved.service();
        this.instance = saved.instance();
        this.registrant = saved.registrant();
        this.stamp = saved.stamp();
        this.context = context;
        this.thread = context.threads().newThread(this::run);
        saved.checks().forEach(check -> checks.put(check.check().id(), new Running(check, true)));
    }

    void start() {
        thread.start();
    }

    /** Adds or replaces checks. Those that the registration has removed end with the next receipt. */
    synchronized void assign(List<LocalDefinition> definitions, @Nullable String assigned, String credentials) {
        stamp = assigned;
        wasOutdated = false;
        criticalReports = 0;
        isDueForRemoval = false;
        version++;
        authorization = credentials;
        registrant = TokenIdentity.idOf(credentials);
        for (LocalDefinition definition : definitions) {
            Running before = checks.get(definition.check().id());
            if (before == null || !before.definition.equals(definition)) {
                if (before != null) {
                    before.check.stop();
                }
                checks.put(definition.check().id(), new Running(definition, false));
            }
        }
        news.release();
    }

    synchronized void reportWith(String credentials) {
        authorization = credentials;
    }

    /** Takes credentials if they are the registrant's. Returns false while it still waits for those. */
    synchronized boolean offer(String id, String credentials) {
        if (authorization == null && !id.isEmpty() && id.equals(registrant)) {
            authorization = credentials;
            news.release();
        }
        return authorization != null || registrant.isEmpty();
    }

    /** Stops what the servers no longer have; returns whether there was any. */
    synchronized boolean apply(long reported, AgentChecks.Receipt receipt) {
        if (reported != version) {
            return false;
        }
        // A single outdated report may have overtaken the response to a registration.
        if (!receipt.registered() || (receipt.outdated() && wasOutdated)) {
            log.info("The agent no longer checks {}", this);
            stop();
            return true;
        }
        wasOutdated = receipt.outdated();
        Duration removedAfter = receipt.removedAfter();
        criticalReports = removedAfter == null ? 0 : criticalReports + 1;
        // From half of the time on, since reports can be late.
        isDueForRemoval = removedAfter != null
                && AgentChecks.REPORT_EVERY.multipliedBy(2 * criticalReports).compareTo(removedAfter) >= 0;
        List<String> gone = checks.keySet().stream().filter(id -> !receipt.checks().contains(id)).toList();
        gone.stream().flatMap(id -> Stream.ofNullable(checks.remove(id))).forEach(running -> running.check.stop());
        return !gone.isEmpty();
    }

    /** Returns whether the servers have lost it, rather than removed it for failing or given it to another client. */
    synchronized boolean isLost(AgentChecks.Receipt last) {
        return last.outdated() || (last.gone() && !isDueForRemoval);
    }

    /** Sends a last report, which asks for time to restart. Returns the thread to join. */
    Thread reportLast() {
        agentStops = true;
        news.release();
        return thread;
    }

    synchronized void stop() {
        stopped = true;
        checks.values().forEach(running -> running.check.stop());
        thread.interrupt();
    }

    synchronized List<AgentChecks.Result> results() {
        return checks.values().stream().map(Running::result).toList();
    }

    synchronized boolean isStopped() {
        return stopped;
    }

    synchronized Saved saved() {
        return new Saved(service, instance, registrant,
                checks.values().stream().map(running -> running.definition).toList(), stamp);
    }

    @Nullable
    String trouble() {
        return trouble;
    }

    private void run() {
        try {
            context.serving().await();
            while (!isStopped()) {
                news.drainPermits();
                if (agentStops) {
                    var _ = report(true);
                    return;
                }
                var _ = news.tryAcquire(report(false).toNanos(), TimeUnit.NANOSECONDS);
            }
        } catch (InterruptedException e) {
            log.debug("{} is no longer reported", this);
        }
    }

    /** Returns the delay until the next report. */
    private Duration report(boolean isLast) {
        long reported;
        String callers;
        AgentChecks.Report report;
        synchronized (this) {
            if (checks.values().stream().anyMatch(running -> running.isUnconfirmed && running.check.result() == null)) {
                return RETRY;
            }
            reported = version;
            callers = authorization;
            report = new AgentChecks.Report(service, instance, results(), stamp, isLast);
        }
        try {
            Optional<AgentChecks.Receipt> receipt = send(report, callers);
            if (receipt.isEmpty()) {
                noteDenial(reported);
                return RETRY_WHEN_DENIED;
            }
            denials = 0;
            trouble = null;
            context.receipts().accept(this, reported, receipt.get());
            return AgentChecks.REPORT_EVERY;
        } catch (IOException | UncheckedIOException e) {
            log.debug("Could not report {}", this, e);
            trouble = "The checks of " + this + " cannot be reported: " + e.getMessage();
            return RETRY;
        }
    }

    /** Tries the registrant's credentials and the agent's own, first those that were accepted last. */
    private Optional<AgentChecks.Receipt> send(AgentChecks.Report report, @Nullable String callers) throws IOException {
        String own = context.own().get();
        List<String> candidates = callers == null || callers.equals(own)
                ? List.of(own)
                : own.isEmpty() ? List.of(callers) : prefersOwnToken ? List.of(own, callers) : List.of(callers, own);
        for (String credentials : candidates) {
            Optional<AgentChecks.Receipt> receipt = context.sender().send(report, credentials);
            if (receipt.isPresent()) {
                prefersOwnToken = candidates.size() > 1 && credentials.equals(own);
                return receipt;
            }
        }
        return Optional.empty();
    }

    private void noteDenial(long reported) {
        String denial = "The servers deny the reports on " + this + ", so it counts as down: register it again,"
                + " or give roster.agent.token-file the role application on it";
        trouble = denial;
        if (denials++ == 0) {
            log.error("{}", denial);
        } else if (denials > MAX_DENIALS) {
            context.receipts().accept(this, reported, AgentChecks.Receipt.unregistered(false, 0));
        }
    }

    @Override
    public String toString() {
        return "the instance " + instance + " of " + service;
    }
}
