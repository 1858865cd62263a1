package dev.roster.spring.client;

import dev.roster.client.RosterClient;
import java.lang.reflect.Method;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.springframework.boot.autoconfigure.AutoConfiguration;
import org.springframework.boot.autoconfigure.condition.ConditionalOnClass;
import org.springframework.boot.context.annotation.ImportCandidates;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.NativeDetector;

/**
 * Loads the client's classes on another core while Spring Boot reads its own files, since the import of configuration
 * would wait for them, and then those of the starter's beans. It obeys the switch of Spring Boot's background initialization, which begins too late for this.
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
            ClassLoader loader = ClientPreloader.class.getClassLoader();
            for (String name : ImportCandidates.load(AutoConfiguration.class, loader)) {
                if (name.startsWith("dev.roster.")) {
                    loadBeanClasses(Class.forName(name, false, loader));
                }
            }
        } catch (ClassNotFoundException | LinkageError | RuntimeException e) {
            // Logging is not set up yet. BootVersionCheck or the first request reports an incompatible library.
        }
    }

    /** Inspects them as Spring will, which loads and verifies them and initializes none. */
    private static void loadBeanClasses(Class<?> configuration) {
        try {
            if (!configuration.isAnnotationPresent(ConditionalOnClass.class)) {
                for (Method method : configuration.getDeclaredMethods()) {
                    var unusedMethods = method.getReturnType().getDeclaredMethods();
                    var unusedFields = method.getReturnType().getDeclaredFields();
                }
                Stream.of(configuration.getDeclaredClasses()).forEach(ClientPreloader::loadBeanClasses);
            }
        } catch (LinkageError e) {
            // It needs a library that the application does not have.
        }
    }
}
