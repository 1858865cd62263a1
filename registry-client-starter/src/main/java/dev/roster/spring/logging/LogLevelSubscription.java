package dev.roster.spring.logging;

import dev.roster.api.logging.LogLevelSupport;
import dev.roster.client.LogLevelReceiver;
import dev.roster.client.RosterClient;
import dev.roster.spring.config.live.ConfiguredLogLevels;
import dev.roster.spring.registration.RosterRegistration;
import dev.roster.spring.registration.RosterServiceRegistry;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.beans.factory.DisposableBean;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.cloud.client.discovery.event.InstancePreRegisteredEvent;
import org.springframework.cloud.context.environment.EnvironmentChangeEvent;
import org.springframework.context.ApplicationContext;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.event.SmartApplicationListener;

/**
 * Declares in the application's registration whether it accepts temporary log levels, and subscribes to them. Listens
 * last, so that it sees a refresh after the configured levels have been set.
 */
final class LogLevelSubscription implements SmartApplicationListener, DisposableBean {
    private static final Logger LOG = LoggerFactory.getLogger(LogLevelSubscription.class);

    private final ApplicationContext context;

    private volatile @Nullable TemporaryLevels levels;
    private @Nullable LogLevelReceiver receiver;
    private String instance = "";

    LogLevelSubscription(ApplicationContext context) {
        this.context = context;
    }

    @Override
    public boolean supportsEventType(Class<? extends ApplicationEvent> type) {
        return InstancePreRegisteredEvent.class.isAssignableFrom(type)
                || EnvironmentChangeEvent.class.isAssignableFrom(type);
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        TemporaryLevels current = levels;
        if (event instanceof EnvironmentChangeEvent && current != null) {
            current.refreshed();
        } else if (event instanceof InstancePreRegisteredEvent registering
                && registering.getRegistration() instanceof RosterRegistration registration
                // The events of child contexts arrive here too.
                && registration.equals(context.getBeanProvider(RosterRegistration.class).getIfUnique())) {
            register(registration);
        }
    }

    private synchronized void register(RosterRegistration registration) {
        boolean enabled = context.getEnvironment().getProperty("roster.log-levels.enabled", Boolean.class, true);
        String name = registration.getServiceId() + "/" + registration.getInstanceId();
        // A context that is stopped and started again keeps its levels, unless it has become another instance.
        if (!enabled || !name.equals(instance)) {
            destroy();
        }
        if (enabled && receiver == null) {
            subscribe(registration);
            instance = name;
        }
        context.getBean(RosterServiceRegistry.class).setMetadata(registration, LogLevelSupport.METADATA,
                !enabled ? "disabled" : receiver == null ? null : "enabled");
    }

    private void subscribe(RosterRegistration registration) {
        LoggingSystem system = context.getBeanProvider(LoggingSystem.class).getIfUnique();
        ConfiguredLogLevels configured = context.getBeanProvider(ConfiguredLogLevels.class).getIfUnique();
        if (system == null || configured == null) {
            return;
        }
        TemporaryLevels target = new TemporaryLevels(system, context.getEnvironment(),
                context.getBeanProvider(LoggerGroups.class).getIfUnique(),
                configured::baseLevel);
        levels = target;
        try {
            receiver = context.getBean(RosterClient.class).receiveLogLevels(registration.getServiceId(),
                    registration.getInstanceId(), target);
        } catch (IllegalArgumentException | IllegalStateException e) {
            // Such as an invalid id, or a client that another context uses. The application starts without them.
            LOG.info("Temporary log levels are not available: {}", e.getMessage());
        }
    }

    @Override
    public synchronized void destroy() {
        if (receiver != null) {
            receiver.close();
            receiver = null;
        }
    }
}
