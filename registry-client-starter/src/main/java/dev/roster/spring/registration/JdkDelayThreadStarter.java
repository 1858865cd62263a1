package dev.roster.spring.registration;

import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.springframework.boot.context.event.ApplicationStartingEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.util.ClassUtils;

/**
 * Starts the JVM's one thread for the timeouts of {@link CompletableFuture} before a WAR uses it, as the starter's lookups
 * do. The thread never ends, and would otherwise inherit the WAR's context class loader and keep it after an undeploy.
 */
final class JdkDelayThreadStarter implements ApplicationListener<ApplicationStartingEvent> {

    @Override
    public void onApplicationEvent(ApplicationStartingEvent event) {
        if (!WarDeployment.isStarting()) {
            return;
        }
        ClassLoader application = ClassUtils.overrideThreadContextClassLoader(ClassLoader.getSystemClassLoader());
        try {
            var unused = new CompletableFuture<Boolean>().completeOnTimeout(true, 1, TimeUnit.MILLISECONDS);
        } finally {
            ClassUtils.overrideThreadContextClassLoader(application);
        }
    }
}
