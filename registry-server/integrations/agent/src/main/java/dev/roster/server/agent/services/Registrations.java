package dev.roster.server.agent.services;

import dev.roster.client.RosterClient;
import dev.roster.server.agent.FailureSource;
import dev.roster.server.registry.check.AddressPolicy;
import dev.roster.server.registry.check.CallPolicy;
import dev.roster.server.registry.check.Probe;
import dev.roster.server.registry.check.Result;
import dev.roster.server.registry.name.InstanceKey;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/** The instances that the agent keeps registered, from all sources. Closing it deregisters them. Thread-safe. */
public final class Registrations implements FailureSource, AutoCloseable {
    /**
     * Limit (Agent): Instances that one agent registers.
     *
     * <p>Each has a thread, and one for each check.
     */
    private static final int MAX_INSTANCES = 1000;

    private static final Duration STOP_WITHIN = Duration.ofSeconds(5);

    /** The agent checks its own host, so loopback is allowed. Cloud metadata addresses stay denied. */
    static final CallPolicy POLICY = new CallPolicy(
            new AddressPolicy(List.of(), List.of("127.0.0.0/8", "::1/128")), true);

    private final RosterClient client;
    private final Probe probe;
    private final LongSupplier nanos;
    private final ThreadFactory threads;

    // Guarded by this.
    private final List<List<Definition>> sources = new ArrayList<>();
    private final Map<InstanceKey, InstanceReconciler> keepers = new HashMap<>();
    private final List<String> leftOut = new ArrayList<>();
    private boolean closed;

    public Registrations(RosterClient client, Probe.Resolver resolver, LongSupplier nanos, ThreadFactory threads,
            MeterRegistry meters) {
        this.client = client;
        this.probe = new Probe(POLICY, resolver, nanos);
        this.nanos = nanos;
        this.threads = threads;
        Gauge.builder("roster.agent.instances", this::registered)
                .description("Instances that the agent has registered").register(meters);
        Gauge.builder("roster.agent.checks.critical",
                () -> all().stream().mapToLong(InstanceReconciler::criticalChecks).sum())
                .description("Local checks that are critical").register(meters);
    }

    /** Adds a source and returns the callback for its full instance list. For duplicate ids, the earlier one wins. */
    synchronized Consumer<List<Definition>> source() {
        int place = sources.size();
        sources.add(List.of());
        return definitions -> set(place, definitions);
    }

    private synchronized void set(int source, List<Definition> definitions) {
        if (closed) {
            return;
        }
        sources.set(source, definitions);
        leftOut.clear();
        Map<InstanceKey, Definition> wanted = new LinkedHashMap<>();
        sources.stream().flatMap(List::stream).forEach(one -> {
            if (wanted.size() >= MAX_INSTANCES) {
                leftOut.add("The instance " + one.key() + " is left out: an agent registers at most " + MAX_INSTANCES);
            } else if (wanted.putIfAbsent(one.key(), one) != null) {
                leftOut.add("The instance " + one.key() + " is defined twice: give one of them another id");
            }
        });
        keepers.entrySet().removeIf(kept -> !kept.getValue().want(wanted.get(kept.getKey())));
        wanted.forEach((key, one) -> keepers.computeIfAbsent(key,
                _ -> new InstanceReconciler(one, client, this::make, threads)));
    }

    private Result make(LocalCheck check) throws InterruptedException {
        return switch (check) {
            case LocalCheck.Call call -> probe.call(call.endpoint(), call.method());
            case LocalCheck.Command command -> CommandRun.run(command, threads);
        };
    }

    /** Returns how many instances the servers have accepted. */
    public int registered() {
        return (int) all().stream().filter(InstanceReconciler::isRegistered).count();
    }

    private synchronized List<InstanceReconciler> all() {
        return List.copyOf(keepers.values());
    }

    @Override
    public synchronized List<String> troubles() {
        return Stream.concat(leftOut.stream(),
                keepers.values().stream().flatMap(keeper -> Stream.ofNullable(keeper.refusal()))).toList();
    }

    @Override
    public void close() {
        synchronized (this) {
            closed = true;
        }
        List<Thread> running = all().stream().flatMap(keeper -> keeper.stop().stream()).toList();
        long deadline = nanos.getAsLong() + STOP_WITHIN.toNanos();
        try {
            for (Thread thread : running) {
                var _ = thread.join(Duration.ofNanos(deadline - nanos.getAsLong()));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
        running.forEach(Thread::interrupt);
        probe.close();
    }
}
