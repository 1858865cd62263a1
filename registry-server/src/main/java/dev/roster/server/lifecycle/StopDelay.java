package dev.roster.server.lifecycle;

import dev.roster.server.settings.DeploymentProperties;
import java.time.Duration;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.event.ContextClosedEvent;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/** Waits for {@code roster.deployment.stop-delay} before any other step of the shutdown. */
@Order(Ordered.HIGHEST_PRECEDENCE)
public final class StopDelay implements ApplicationListener<ContextClosedEvent> {

    @Override
    public void onApplicationEvent(ContextClosedEvent event) {
        ApplicationContext context = event.getApplicationContext();
        // Events of child contexts arrive here too, and the agent has no such properties.
        if (context.getParent() == null) {
            context.getBeanProvider(DeploymentProperties.class).ifAvailable(deployment -> {
                Duration delay = deployment.stopDelay();
                if (delay != null && delay.isPositive()) {
                    Logger log = LoggerFactory.getLogger("roster.stop");
                    log.info("This member keeps serving for {} ms, and then stops", delay.toMillis());
                    ServedContext.pause(delay);
                }
            });
        }
    }
}
