package dev.roster.spring.config.startup;

import dev.roster.spring.config.load.ItemSources;
import dev.roster.spring.config.usage.PropertyReads;
import org.apache.commons.logging.Log;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.EnvironmentPostProcessor;
import org.springframework.boot.SpringApplication;
import org.springframework.boot.bootstrap.ConfigurableBootstrapContext;
import org.springframework.boot.context.config.ConfigDataEnvironmentPostProcessor;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationReadyEvent;
import org.springframework.boot.context.event.SpringApplicationEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.logging.DeferredLogFactory;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;

/** Calls the steps of a {@link ConfigStartup}. */
final class StartupListener implements ApplicationListener<SpringApplicationEvent>, Ordered {

    private @Nullable ConfigStartup startup;
    /** The events of child contexts arrive too. */
    private @Nullable SpringApplication application;

    @Override
    @SuppressWarnings("ReferenceEquality")
    public void onApplicationEvent(SpringApplicationEvent event) {
        // No earlier event, since BootVersionCheck must come first.
        if (event instanceof ApplicationEnvironmentPreparedEvent prepared) {
            application = event.getSpringApplication();
            startup = ConfigStartup.of(prepared.getBootstrapContext());
            startup.environmentPrepared(prepared.getEnvironment(), application);
        } else if (event instanceof ApplicationReadyEvent ready && startup != null) {
            startup.ready();
            PropertyReads.of(ready.getApplicationContext().getEnvironment()).started();
        } else if (event instanceof ApplicationFailedEvent failed && startup != null
                && failed.getSpringApplication() == application) {
            startup.failed(failed.getException(), failed.getApplicationContext());
        }
    }

    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }

    static final class BeforeFiles implements EnvironmentPostProcessor, Ordered {
        private final ConfigurableBootstrapContext bootstrap;

        public BeforeFiles(ConfigurableBootstrapContext bootstrap) {
            this.bootstrap = bootstrap;
        }

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            ConfigStartup.of(bootstrap).beforeFiles(environment);
        }

        @Override
        public int getOrder() {
            return ConfigDataEnvironmentPostProcessor.ORDER - 1;
        }
    }

    /** Runs right after Spring Boot has read its files, so that other post-processors see the items. */
    static final class AfterFiles implements EnvironmentPostProcessor, Ordered {
        private final ConfigurableBootstrapContext bootstrap;
        private final Log log;

        public AfterFiles(DeferredLogFactory logs, ConfigurableBootstrapContext bootstrap) {
            this.bootstrap = bootstrap;
            this.log = logs.getLog(ItemSources.class);
        }

        @Override
        public void postProcessEnvironment(ConfigurableEnvironment environment, SpringApplication application) {
            ConfigStartup.of(bootstrap).afterFiles(environment, log);
        }

        @Override
        public int getOrder() {
            return ConfigDataEnvironmentPostProcessor.ORDER + 1;
        }
    }
}
