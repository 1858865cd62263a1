package dev.roster.spring.client;

import dev.roster.client.RosterClient;
import java.util.concurrent.atomic.AtomicBoolean;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NativeDetector;

/**
 * Loads the client's classes on another core while Spring Boot reads its own files, since the import of configuration
 * would wait for them. It obeys the switch of Spring Boot's background initialization, which begins too late for this.
 */
final class ClientPreloader implements ApplicationListener<ApplicationStartingEvent> {
    private static final AtomicBoolean STARTED = new AtomicBoolean();

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        if (Runtime.getRuntime().availableProcessors() > 1 && !NativeDetector.inNativeImage()
                && !Boolean.getBoolean("spring.backgroundpreinitializer.ignore") && !STARTED.getAndSet(true)) {
            Thread thread = new Thread(ClientPreloader::preload, "preload-roster-client");
            thread.setDaemon(true);
            thread.start();
        }
    }

    private static void preload() {
        try {
            RosterClient.preload();
        } catch (LinkageError | RuntimeException e) {
            // Logging is not set up yet. BootVersionCheck or the first request reports an incompatible library.
        }
    }
}
