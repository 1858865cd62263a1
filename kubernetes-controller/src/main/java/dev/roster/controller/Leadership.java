package dev.roster.controller;

import io.fabric8.kubernetes.client.KubernetesClient;
import io.fabric8.kubernetes.client.KubernetesClientException;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderCallbacks;
import io.fabric8.kubernetes.client.extended.leaderelection.LeaderElectionConfigBuilder;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaderElectionRecord;
import io.fabric8.kubernetes.client.extended.leaderelection.resourcelock.LeaseLock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Competes for the Lease, and runs the reconcilers while it holds it. Every term begins with empty caches. The Lease's
 * renewals also show whether Kubernetes is reachable.
 */
final class Leadership {
    static final String KUBERNETES = "Kubernetes API";
    private static final String LEASE = "Cannot write the Lease";
    private static final Logger LOG = LoggerFactory.getLogger(Leadership.class);

    private final KubernetesClient kubernetes;
    private final Settings settings;
    private final String replica;
    private final Problems problems;
    private final Supplier<List<NamespaceSync>> starter;
    private volatile List<NamespaceSync> syncs = List.of();
    private volatile boolean leading;
    private volatile boolean closed;
    private volatile CompletableFuture<?> election = CompletableFuture.completedFuture(true);

    Leadership(KubernetesClient kubernetes, Settings settings, String replica, Problems problems,
            Supplier<List<NamespaceSync>> starter) {
        this.kubernetes = kubernetes;
        this.settings = settings;
        this.replica = replica;
        this.problems = problems;
        this.starter = starter;
    }

    /** Blocks until it is closed. */
    void run() {
        while (!closed) {
            election = kubernetes.leaderElector().withConfig(new LeaderElectionConfigBuilder().withName(settings.name())
                    .withLock(new ObservedLock()).withLeaseDuration(Duration.ofSeconds(30))
                    .withRenewDeadline(Duration.ofSeconds(15)).withRetryPeriod(Duration.ofSeconds(2))
                    .withReleaseOnCancel(true)
                    .withLeaderCallbacks(new LeaderCallbacks(this::begin, this::end, this::elected)).build()).build()
                    .start();
            var _ = election.handle((_, _) -> true).join();
            end();
        }
    }

    boolean isLeading() {
        return leading;
    }

    /** Returns those of the current term, or of the last one until another replica is known to lead. */
    List<NamespaceSync> syncs() {
        return syncs;
    }

    private synchronized void begin() {
        if (!closed && !leading) {
            LOG.info("{} is the leader", replica);
            syncs = List.of();
            syncs = starter.get();
            leading = true;
        }
    }

    private synchronized void end() {
        if (leading) {
            LOG.info("{} is no longer the leader", replica);
            leading = false;
            syncs.forEach(sync -> sync.context().close());
        }
    }

    private synchronized void elected(@Nullable String leader) {
        problems.resolve(LEASE);
        if (!replica.equals(leader)) {
            end();
            syncs = List.of();
        }
    }

    /** Stops working, then releases the Lease so that another replica takes over at once. */
    void close() {
        closed = true;
        end();
        election.cancel(true);
    }

    private final class ObservedLock extends LeaseLock {
        ObservedLock() {
            super(settings.namespace(), settings.name(), replica);
        }

        @Override
        public synchronized LeaderElectionRecord get(KubernetesClient client) {
            try {
                LeaderElectionRecord current = super.get(client);
                problems.resolve(KUBERNETES);
                return current;
            } catch (KubernetesClientException e) {
                problems.report(KUBERNETES, e);
                throw e;
            }
        }

        @Override
        public synchronized void create(KubernetesClient client, LeaderElectionRecord record) {
            write(() -> super.create(client, record));
        }

        @Override
        public synchronized void update(KubernetesClient client, LeaderElectionRecord record) {
            write(() -> super.update(client, record));
        }

        private void write(Runnable request) {
            try {
                request.run();
                problems.resolve(LEASE);
            } catch (KubernetesClientException e) {
                // A conflict only means that another replica was faster.
                if (e.getCode() != 409) {
                    problems.report(LEASE, e);
                }
                throw e;
            }
        }
    }
}
