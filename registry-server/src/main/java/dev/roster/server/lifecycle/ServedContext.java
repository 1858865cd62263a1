package dev.roster.server.lifecycle;

import dev.roster.server.web.LeavingFilter;
import java.time.Duration;
import org.springframework.boot.availability.AvailabilityChangeEvent;
import org.springframework.boot.availability.ReadinessState;
import org.springframework.context.ConfigurableApplicationContext;

/** Drains and resumes the server through Spring's lifecycle: streams first, then the web server. The store runs on. */
public final class ServedContext implements GracefulLeave.Service {
    /** Long enough for a busy writer to be rejected once and switch to another member. */
    private static final Duration TURNING_AWAY = Duration.ofSeconds(1);

    private final ConfigurableApplicationContext context;

    public ServedContext(ConfigurableApplicationContext context) {
        this.context = context;
    }

    @Override
    public void giveNotice(Duration notice) {
        AvailabilityChangeEvent.publish(context, ReadinessState.REFUSING_TRAFFIC);
        pause(notice);
    }

    static void pause(Duration time) {
        try {
            Thread.sleep(time);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    @Override
    public void cease() {
        context.getBean(LeavingFilter.class).setLeaving(true);
        pause(TURNING_AWAY);
        context.stop();
    }

    @Override
    public void resume() {
        context.getBean(LeavingFilter.class).setLeaving(false);
        context.start();
        AvailabilityChangeEvent.publish(context, ReadinessState.ACCEPTING_TRAFFIC);
    }

    /** The shutdown hook closes the context. */
    @Override
    public void end() {
        Thread.ofPlatform().name("departure-end").start(() -> System.exit(0));
    }
}
