package dev.roster.spring.config.live;

import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.beans.factory.support.BeanDefinitionRegistryPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.context.event.ApplicationContextInitializedEvent;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationListener;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.Ordered;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/**
 * Records the levels that loggers have before {@code logging.level} is applied, and registers
 * {@link ConfiguredLogLevels} with them. Spring Boot reads {@code logback.xml} and applies the properties in one step,
 * without a callback in between, so an empty property source waits for Boot to look up {@code logging.level}.
 */
final class LogLevelRecorder implements ApplicationListener<SpringApplicationEvent>, Ordered {
    private static final String SOURCE = "rosterLogLevelRecorder";

    private final Map<String, LogLevel> levels = new HashMap<>();

    /** The events of child contexts arrive too. */
    private @Nullable SpringApplication application;

    @Override
    public void onApplicationEvent(SpringApplicationEvent event) {
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            application = event.getSpringApplication();
            awaitLookup(prepared.getEnvironment().getPropertySources(), application.getClassLoader());
        } else if (event instanceof ApplicationContextInitializedEvent initialized
                && application != null && application.equals(event.getSpringApplication())) {
            ConfigurableApplicationContext context = initialized.getApplicationContext();
            // Still there if the application has removed Boot's listener.
            context.getEnvironment().getPropertySources().remove(SOURCE);
            // After Boot has registered its logging beans, and before the start loads items again.
            context.addBeanFactoryPostProcessor((BeanDefinitionRegistryPostProcessor) registry -> register(context));
        }
    }

    private void awaitLookup(MutablePropertySources sources, ClassLoader loader) {
        sources.addFirst(new PropertySource<Object>(SOURCE) {
            @Override
            public @Nullable Object getProperty(String name) {
                if (name.equals(ConfiguredLogLevels.LEVELS) && sources.remove(SOURCE) != null) {
                    record(loader);
                }
                return null;
            }
        });
    }

    private void record(ClassLoader loader) {
        levels.clear();
        try {
            for (LoggerConfiguration logger : LoggingSystem.get(loader).getLoggerConfigurations()) {
                LogLevel level = logger.getConfiguredLevel();
                if (level != null) {
                    levels.put(logger.getName(), level);
                }
            }
        } catch (UnsupportedOperationException | IllegalStateException e) {
            // A custom logging system or a custom level. The remaining loggers fall back to their parents.
        }
    }

    private void register(ConfigurableApplicationContext context) {
        ConfigurableListableBeanFactory beans = context.getBeanFactory();
        // Those of a bootstrap context, if that is the parent.
        LoggingSystem system = bean(beans, LoggingApplicationListener.LOGGING_SYSTEM_BEAN_NAME, LoggingSystem.class);
        LoggerGroups groups = bean(beans, LoggingApplicationListener.LOGGER_GROUPS_BEAN_NAME, LoggerGroups.class);
        if (system != null && groups != null) {
            beans.registerSingleton(ConfiguredLogLevels.BEAN,
                    new ConfiguredLogLevels(context.getEnvironment(), system, groups, levels));
        }
    }

    private static <T> @Nullable T bean(ConfigurableListableBeanFactory beans, String name, Class<T> type) {
        return beans.containsBean(name) ? beans.getBean(name, type) : null;
    }

    /** Right before Boot's listener. Among those of the same order, it is the last in {@code spring.factories}. */
    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }
}
