package dev.roster.spring.metadata;

import dev.roster.api.config.ForecastRequest;
import dev.roster.client.RosterRejectedException;
import dev.roster.spring.metadata.MetadataSender.Delay;
import java.time.Duration;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Sends the forecast every few minutes, even if it has not changed, because the server's copy expires. */
final class ForecastSender implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(ForecastSender.class);
    private static final Duration REPEAT = Duration.ofMinutes(5);
    private static final Duration AFTER_REJECTION = Duration.ofHours(1);

    /** The statuses of an invalid forecast, missing rights and a full quota. */
    private static final Set<Integer> LASTING = Set.of(400, 403, 409, 413);

    private final Supplier<ForecastRequest> forecast;
    private final Consumer<ForecastRequest> server;
    private final Delay delay;
    private final Random random;

    ForecastSender(Supplier<ForecastRequest> forecast, Consumer<ForecastRequest> server, Delay delay, Random random) {
        this.forecast = forecast;
        this.server = server;
        this.delay = delay;
        this.random = random;
    }

    @Override
    public void run() {
        try {
            Duration pause = Duration.ZERO;
            while (delay.await(pause)) {
                pause = send().minusSeconds(random.nextInt(60));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Returns the time until the next one. */
    private Duration send() {
        try {
            server.accept(forecast.get());
            LOG.debug("Roster has the forecast of property changes");
            return REPEAT;
        } catch (RuntimeException | LinkageError e) {
            // The edge of the thread: inspecting the application may throw anything.
            LOG.debug("The forecast of property changes was not sent to Roster", e);
            return e instanceof RosterRejectedException rejected && LASTING.contains(rejected.problem().status())
                    ? AFTER_REJECTION
                    : REPEAT;
        }
    }
}
