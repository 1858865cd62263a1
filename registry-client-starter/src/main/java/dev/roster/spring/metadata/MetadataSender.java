package dev.roster.spring.metadata;

import dev.roster.client.PropertyMetadata;
import dev.roster.client.RosterException;
import dev.roster.client.RosterRejectedException;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Collects the metadata once, and sends it until the server has it or has rejected it for good. */
final class MetadataSender implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataSender.class);

    /** Spreads the instances of a deployment, and leaves the first moments to their first requests. */
    private static final Duration FIRST_DELAY = Duration.ofSeconds(3);
    private static final Duration FIRST_RETRY = Duration.ofSeconds(10);
    private static final Duration RARE_RETRY = Duration.ofHours(1);

    /** The statuses that the same metadata and token would get again. */
    private static final Set<Integer> FINAL = Set.of(400, 403, 413);
    private static final int QUOTA_USED_UP = 409;

    private final Supplier<PropertyMetadata> collector;
    private final Consumer<PropertyMetadata> server;
    private final Delay delay;
    private final Random random;

    /** Lets time pass. */
    @FunctionalInterface
    interface Delay {

        /** Returns false as soon as the application stops. */
        boolean await(Duration time) throws InterruptedException;
    }

    MetadataSender(Supplier<PropertyMetadata> collector, Consumer<PropertyMetadata> server, Delay delay,
            Random random) {
        this.collector = collector;
        this.server = server;
        this.delay = delay;
        this.random = random;
    }

    @Override
    public void run() {
        try {
            if (pause(FIRST_DELAY)) {
                send(collector.get());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        } catch (RuntimeException | LinkageError e) {
            // The edge of the thread. Most likely the application is stopping.
            LOG.debug("Property metadata was not sent to Roster", e);
        }
    }

    private void send(PropertyMetadata metadata) throws InterruptedException {
        Duration backoff = FIRST_RETRY;
        boolean quotaLogged = false;
        while (true) {
            try {
                server.accept(metadata);
                LOG.debug("Roster has the property metadata of {} files", metadata.files().size());
                return;
            } catch (RosterException e) {
                int status = e instanceof RosterRejectedException rejected ? rejected.problem().status() : 0;
                if (FINAL.contains(status) || (status == QUOTA_USED_UP && !quotaLogged)) {
                    LOG.info("Roster did not accept the property metadata, so it may not find mistakes in this"
                            + " application's items: {}", e.getMessage());
                } else {
                    LOG.debug("Property metadata will be sent to Roster later: {}", e.getMessage());
                }
                quotaLogged |= status == QUOTA_USED_UP;
                if (FINAL.contains(status) || !pause(status == QUOTA_USED_UP ? RARE_RETRY : backoff)) {
                    return;
                }
                backoff = Duration.ofSeconds(Math.min(backoff.toSeconds() * 2, RARE_RETRY.toSeconds()));
            }
        }
    }

    /** Waits between half of a time and all of it. */
    private boolean pause(Duration time) throws InterruptedException {
        return delay.await(Duration.ofMillis((long) (time.toMillis() * (1 - random.nextDouble() / 2))));
    }
}
