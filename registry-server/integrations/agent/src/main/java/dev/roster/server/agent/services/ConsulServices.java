package dev.roster.server.agent.services;

import dev.roster.server.agent.FailureSource;
import dev.roster.server.agent.cache.AnswerCache;
import dev.roster.server.agent.cache.SavedList;
import dev.roster.server.agent.cache.TokenIdentity;
import dev.roster.server.agent.services.ConsulService.Saved;
import dev.roster.server.registry.check.AddressPolicy;
import dev.roster.server.registry.check.CallPolicy;
import dev.roster.server.registry.check.Probe;
import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.instance.AgentChecks.LocalDefinition;
import dev.roster.server.registry.instance.AgentChecks;
import dev.roster.server.registry.instance.CheckMethod;
import dev.roster.server.registry.instance.Endpoint;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The services that Consul's clients have registered through this agent. It runs only checks that a server has
 * {@linkplain AgentChecks.Assignment assigned} in response to such a registration, or has kept for an agent that lost its
 * folder. They are kept across restarts, without any credentials. Closing it deregisters nothing. Thread-safe.
 */
public final class ConsulServices implements FailureSource, AutoCloseable {

    /** Limit (Agent): Services and node checks that Consul's clients register through one agent. */
    public static final int MAX_SERVICES = 1000;

    /** For callers that are not on loopback, such as containers, which must not reach what listens only there. */
    private static final CallPolicy WITHOUT_LOOPBACK = new CallPolicy(new AddressPolicy(List.of(), List.of()), true);

    private static final Duration LAST_REPORTS_TIMEOUT = Duration.ofSeconds(3);

    private final SavedList<Saved> store;
    private final Probe withLoopback;
    private final Probe withoutLoopback;
    private final ConsulService.Context context;
    private final AtomicLong restoredAtMillis = new AtomicLong(-1);
    private final AtomicLong firstRestoredAtMillis = new AtomicLong(-1);
    private volatile boolean awaitsCallers;
    private volatile boolean holdsReports;

    // Guarded by this.
    private final Map<List<String>, ConsulService> services = new LinkedHashMap<>();
    private final Set<List<String>> ended = new HashSet<>();
    private boolean isSaved = true;
    private boolean closed;

    /** Sends a report to a server. */
    public interface Sender {

        /** Returns the response, empty if the credentials are denied. */
        Optional<AgentChecks.Receipt> send(AgentChecks.Report report, String authorization) throws IOException;
    }

    /**
     * Loads the checks of an earlier run. None runs before {@link #start}.
     *
     * @param store keeps the definitions, and no responses that could evict them
     * @param own gives the agent's own Authorization header, or ""
     */
    public ConsulServices(Sender sender, AnswerCache store, Supplier<String> own, Probe.Resolver resolver,
            LongSupplier nanos, ThreadFactory threads) {
        this.store = new SavedList<>(store, "services-1", Saved[].class);
        this.withLoopback = new Probe(Registrations.POLICY, resolver, nanos);
        this.withoutLoopback = new Probe(WITHOUT_LOOPBACK, resolver, nanos);
        this.context = new ConsulService.Context((report, authorization) -> {
            if (holdsReports) {
                throw new IOException("queued writes go first");
            }
            Optional<AgentChecks.Receipt> receipt = sender.send(report, authorization);
            receipt.ifPresent(given -> {
                firstRestoredAtMillis.compareAndSet(-1, given.restoredAtMillis());
                restoredAtMillis.accumulateAndGet(given.restoredAtMillis(), Math::max);
            });
            return receipt;
        }, own, this::probe, threads, this::onReceipt, new CountDownLatch(1));
        restore();
    }

    private synchronized void restore() {
        store.read().forEach(saved -> services.put(saved.key(), new ConsulService(saved, context)));
        awaitsCallers = !services.isEmpty();
        services.values().forEach(ConsulService::start);
    }

    /** Starts checks and reports. Call it once the ports are open: an application's health may depend on them. */
    public void start() {
        context.serving().countDown();
    }

    /** Ends the reports, and asks the servers for time to restart. Call it before the ports close. */
    public void beforeStop() throws InterruptedException {
        long deadline = System.nanoTime() + LAST_REPORTS_TIMEOUT.toNanos();
        for (Thread reporter : all().stream().map(ConsulService::reportLast).toList()) {
            var _ = reporter.join(Duration.ofNanos(deadline - System.nanoTime()));
        }
    }

    /** Resumes an instance that the servers have kept, unless it was registered again meanwhile. */
    public synchronized void resume(AgentChecks.Recovered instance, String authorization) {
        Saved saved = new Saved(instance.service(), instance.instance(), TokenIdentity.idOf(authorization),
                instance.checks(), instance.stamp());
        if (!closed && !services.containsKey(saved.key()) && services.size() < MAX_SERVICES) {
            ConsulService service = new ConsulService(saved, context);
            service.reportWith(authorization);
            services.put(saved.key(), service);
            service.start();
            save();
        }
    }

    /** Returns the service and id in Roster of each instance that it reports on. */
    public synchronized Set<List<String>> keys() {
        return Set.copyOf(services.keySet());
    }

    /**
     * Starts the checks of a registration that a server has accepted.
     *
     * @param authorization the caller's credentials, with which the results are reported
     * @param isFromLoopback whether the caller is, and its checks may therefore call loopback
     * @return false if there are too many services
     */
    public boolean assign(AgentChecks.Assignment assignment, String authorization, boolean isFromLoopback) {
        Saved empty = new Saved(assignment.service(), assignment.instance(), "", List.of(), null);
        synchronized (this) {
            boolean isNew = !services.containsKey(empty.key());
            if (closed || (isNew && services.size() >= MAX_SERVICES)) {
                return false;
            }
            ConsulService service = services.computeIfAbsent(empty.key(), _ -> new ConsulService(empty, context));
            service.assign(assignment.checks().stream().map(check -> new LocalDefinition(check, isFromLoopback))
                    .toList(), assignment.stamp(), authorization);
            if (isNew) {
                ended.remove(empty.key());
                service.start();
            }
            save();
        }
        store.flush();
        return true;
    }

    /** After a restart, gives a caller's token to the services that were registered with it. */
    public void noteCaller(String authorization) {
        if (awaitsCallers) {
            String id = TokenIdentity.idOf(authorization);
            awaitsCallers = all().stream().filter(service -> !service.offer(id, authorization)).count() > 0;
        }
    }

    /**
     * Instances by their service and id in Roster.
     *
     * @param ended those that must not be registered again, each returned only once
     */
    public record Instances(Set<List<String>> reported, Set<List<String>> ended) {}

    public synchronized Instances takeInstances() {
        Instances instances = new Instances(keys(), Set.copyOf(ended));
        ended.clear();
        return instances;
    }

    /** Returns the time of the last restore that a server has reported: 0 for none, and -1 before the first response. */
    public long restoredAtMillis() {
        return restoredAtMillis.get();
    }

    /** Returns whether there was a restore since this run's first report. */
    public boolean hasSeenRestore() {
        return restoredAtMillis.get() > firstRestoredAtMillis.get();
    }

    /** Asks whether the servers have an instance as this agent's; empty if the credentials are denied. */
    public Optional<Boolean> isRegistered(List<String> key, String authorization) throws IOException {
        // No definition has this stamp, so the report changes nothing.
        return context.sender()
                .send(new AgentChecks.Report(key.getFirst(), key.getLast(), List.of(), "none", false), authorization)
                .map(AgentChecks.Receipt::registered);
    }

    /** Returns the state of the checks that the agent runs for an instance; empty if it does not report on it. */
    public synchronized Optional<List<AgentChecks.Result>> results(List<String> key) {
        return Optional.ofNullable(services.get(key)).map(ConsulService::results);
    }

    /** Pauses or resumes reports. After a partition, one would bring back a service whose deregistration is queued. */
    public void holdReports(boolean holds) {
        holdsReports = holds;
    }

    /** Writes changes to disk, and keeps the saved definitions from expiring. Call it periodically. */
    public void flush() {
        store.flush();
    }

    private Result probe(LocalDefinition definition) {
        AgentChecks.Definition check = definition.check();
        CheckMethod.Call call = check.toCall();
        return call == null
                ? Result.critical("this agent cannot run a check of the type " + check.type() + ": upgrade it")
                : (definition.mayCallLoopback() ? withLoopback : withoutLoopback)
                        .call(new Endpoint(check.host(), check.port(), false, Map.of()), call,
                                check.followsRedirects());
    }

    private synchronized void onReceipt(ConsulService service, long version, AgentChecks.Receipt receipt) {
        if (!closed && service.apply(version, receipt)) {
            if (service.isStopped() && !service.isLost(receipt)) {
                ended.add(service.saved().key());
            }
            services.values().removeIf(ConsulService::isStopped);
            save();
        }
    }

    private void save() {
        isSaved = store.write(services.values().stream().map(ConsulService::saved).toList());
    }

    private synchronized List<ConsulService> all() {
        return List.copyOf(services.values());
    }

    @Override
    public synchronized List<String> troubles() {
        List<String> troubles = new ArrayList<>();
        if (!isSaved) {
            troubles.add("The Consul checks are too large to be kept across a restart: raise cache.max-size");
        }
        services.values().stream().flatMap(service -> Stream.ofNullable(service.trouble())).forEach(troubles::add);
        return troubles;
    }

    @Override
    public synchronized void close() {
        closed = true;
        services.values().forEach(ConsulService::stop);
        withLoopback.close();
        withoutLoopback.close();
    }
}
