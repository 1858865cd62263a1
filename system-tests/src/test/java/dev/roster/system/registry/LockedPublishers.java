package dev.roster.system.registry;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.PublishRequest;
import dev.roster.client.ClaimSpec;
import dev.roster.client.HeldClaim;
import dev.roster.client.RosterClient;
import dev.roster.client.RosterException;
import dev.roster.client.SessionKeeper;
import dev.roster.test.RosterCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.jspecify.annotations.Nullable;

/** Two programs that take turns at a lock. Its holder publishes a new item, so that each publication can be looked for later. */
final class LockedPublishers implements AutoCloseable {
    private static final Duration BREATH = Duration.ofMillis(100);
    private static final Duration SESSION = Duration.ofSeconds(30);

    private final List<Thread> threads = new ArrayList<>();
    private final List<ConfigItem> published = new CopyOnWriteArrayList<>();
    private final List<String> violations = new CopyOnWriteArrayList<>();
    private final AtomicInteger failed = new AtomicInteger();
    private final AtomicLong lastPublished = new AtomicLong(System.nanoTime());
    private final AtomicLong longestWait = new AtomicLong();
    private @Nullable HeldClaim holder;
    private long fencingToken;
    private int holds;
    private volatile boolean running = true;

    LockedPublishers(RosterCluster cluster) {
        for (int i = 0; i < 2; i++) {
            RosterClient client = cluster.clientOf(cluster.addresses());
            threads.add(Thread.ofPlatform().daemon().name("publisher-" + i).start(() -> work(client)));
        }
    }

    private void work(RosterClient client) {
        try (client; SessionKeeper session = client.keepSession(SESSION, "publisher")) {
            while (running) {
                try {
                    Optional<HeldClaim> claim = session.tryClaim(ClaimSpec.lock("turn"), SESSION);
                    if (claim.isPresent()) {
                        publish(client, claim.get());
                    }
                } catch (RosterException e) {
                    failed.incrementAndGet();
                    // Waits for nothing: it keeps calls that fail at once from taking the processor of members that start.
                    Thread.sleep(BREATH);
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private void publish(RosterClient client, HeldClaim claim) throws InterruptedException {
        try (claim) {
            enter(claim);
            try {
                published.add(client.configs().create("by-" + claim.fencingToken(),
                        new PublishRequest(ConfigFormat.TEXT, claim.claim(), null)));
                long now = System.nanoTime();
                longestWait.accumulateAndGet(now - lastPublished.getAndSet(now), Math::max);
                // Waits for nothing: the lock is held for a while, so that a second holder would be seen.
                Thread.sleep(BREATH);
            } finally {
                leave(claim);
            }
        }
    }

    /** A holder whose session has run out is told so by its own clock, before another one is let in. */
    private synchronized void enter(HeldClaim claim) {
        if (!claim.isHeld()) {
            return;
        }
        if (holder != null && holder.isHeld()) {
            violations.add(claim + " while " + holder);
        }
        if (claim.fencingToken() <= fencingToken) {
            violations.add("the token " + claim.fencingToken() + " after " + fencingToken);
        }
        holder = claim;
        fencingToken = claim.fencingToken();
        holds++;
    }

    private synchronized void leave(HeldClaim claim) {
        if (Objects.equals(holder, claim)) {
            holder = null;
        }
    }

    /** Waits for some more publications. */
    void awaitMore() {
        int wanted = published.size() + 5;
        await("publications go on").atMost(Duration.ofMinutes(2)).until(() -> published.size() >= wanted);
    }

    /** Returns the longest time between two publications since this was asked last. */
    Duration takeLongestWait() {
        return Duration.ofNanos(longestWait.getAndSet(0));
    }

    /** Looks for all that was acknowledged; to be called when it is closed. */
    void judge(RosterClient client) {
        List<ConfigItem> missing = published.stream()
                .filter(item -> client.configs().find(item.name()).filter(item::equals).isEmpty()).toList();
        System.out.printf(
                "%d publications acknowledged, %d missing; %d holds of the lock, %d violations; %d calls gave up%n",
                published.size(), missing.size(), holds, violations.size(), failed.get());
        assertThat(missing).isEmpty();
        assertThat(violations).isEmpty();
    }

    @Override
    public void close() throws InterruptedException {
        running = false;
        for (Thread thread : threads) {
            thread.join();
        }
    }
}
