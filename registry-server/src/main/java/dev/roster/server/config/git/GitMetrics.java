package dev.roster.server.config.git;

import io.micrometer.core.instrument.Counter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.concurrent.atomic.AtomicInteger;

/** Counts what this member does with repositories, and shows how the namespaces that follow one stand. Thread-safe. */
public final class GitMetrics {
    private final MeterRegistry meters;
    private final AtomicInteger following = new AtomicInteger();
    private final AtomicInteger failing = new AtomicInteger();

    /** Registers the gauges. */
    public GitMetrics(MeterRegistry meters) {
        this.meters = meters;
        Gauge.builder("roster.git.following", following::get).description("Namespaces that follow a Git repository")
                .register(meters);
        Gauge.builder("roster.git.failing", failing::get)
                .description("Namespaces whose last fetch has failed, or found a commit that was not published")
                .register(meters);
    }

    void show(int namespaces, int failed) {
        following.set(namespaces);
        failing.set(failed);
    }

    void countFetch(String outcome) {
        count("roster.git.fetches", "Fetches that this member has made", outcome);
    }

    void countPush(String outcome) {
        count("roster.git.pushes", "Edits that this member has tried to push as commits", outcome);
    }

    void countWebhook(String outcome) {
        count("roster.git.webhooks", "Calls of webhooks that this member has taken or refused", outcome);
    }

    private void count(String name, String description, String outcome) {
        Counter.builder(name).description(description).tag("outcome", outcome).register(meters).increment();
    }
}
