package dev.roster.server.config.git;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.Meter.MeterProvider;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/** Metrics of this member's Git operations and of the state of Git-backed namespaces. Thread-safe. */
public final class GitMetrics {
    private final AtomicInteger following = new AtomicInteger();
    private final AtomicInteger failing = new AtomicInteger();
    private final MeterProvider<Counter> fetches;
    private final MeterProvider<Counter> pushes;
    private final MeterProvider<Counter> webhooks;

    /** Registers all meters at 0, so that the first failure is an increase. */
    public GitMetrics(MeterRegistry meters) {
        Gauge.builder("roster.git.following", following::get).description("Namespaces synced with a Git repository")
                .register(meters);
        Gauge.builder("roster.git.failing", failing::get)
                .description("Namespaces whose last fetch has failed, or found a commit that was not published")
                .register(meters);
        fetches = Counter.builder("roster.git.fetches")
                .description("Fetches: published, unchanged, unreachable, refused, unconfirmed, or failed if the"
                        + " result could not be stored")
                .withRegistry(meters);
        pushes = Counter.builder("roster.git.pushes").description("Edits pushed as commits: done, failed or unknown")
                .withRegistry(meters);
        webhooks = Counter.builder("roster.git.webhooks")
                .description("Webhook calls: taken or refused").withRegistry(meters);
        List.of("published", "unchanged", "unreachable", "refused", "unconfirmed", "failed")
                .forEach(outcome -> of(fetches, outcome));
        List.of("done", "failed", "unknown").forEach(outcome -> of(pushes, outcome));
        List.of("taken", "refused").forEach(outcome -> of(webhooks, outcome));
    }

    void show(int namespaces, int failed) {
        following.set(namespaces);
        failing.set(failed);
    }

    void countFetch(String outcome) {
        of(fetches, outcome).increment();
    }

    void countPush(String outcome) {
        of(pushes, outcome).increment();
    }

    void countWebhook(String outcome) {
        of(webhooks, outcome).increment();
    }

    private static Counter of(MeterProvider<Counter> counters, String outcome) {
        return counters.withTag("outcome", outcome);
    }
}
