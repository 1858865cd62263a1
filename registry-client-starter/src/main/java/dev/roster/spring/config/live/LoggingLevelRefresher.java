package dev.roster.spring.config.live;

import org.springframework.boot.context.properties.bind.BindException;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.cloud.logging.LoggingRebinder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.annotation.Order;

/**
 * Gives loggers the levels that a restart would give them. It replaces Spring Cloud's listener, which keeps removed
 * levels and ignores groups.
 */
@Order(Ordered.LOWEST_PRECEDENCE - 1) // Before temporary log levels are applied again.
public final class LoggingLevelRefresher extends LoggingRebinder {
    private final ConfigurableApplicationContext context;

    public LoggingLevelRefresher(ConfigurableApplicationContext context) {
        this.context = context;
    }

    /** Applies the levels in the environment. Also for items that change during the start, after logging was set up. */
    public static void refreshLevels(ConfigurableApplicationContext context) {
        if (context.getBeanFactory().getSingleton(ConfiguredLogLevels.BEAN) instanceof ConfiguredLogLevels levels) {
            levels.apply();
        }
    }

    @Override
    public void onApplicationEvent(EnvironmentChangeEvent event) {
        try {
            refreshLevels(context);
        } catch (BindException e) {
            // From a change without a trial, as at /actuator/env. Spring Cloud logs that level and applies the others.
            super.onApplicationEvent(event);
        }
    }
}
