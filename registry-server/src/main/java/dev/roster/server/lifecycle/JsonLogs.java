package dev.roster.server.lifecycle;

import java.util.Map;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.event.ApplicationFailedEvent;
import org.springframework.boot.context.event.ApplicationPreparedEvent;
import org.springframework.boot.context.logging.LoggingApplicationListener;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.context.ApplicationEvent;
import org.springframework.context.ApplicationListener;
import org.springframework.core.Ordered;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.SimpleCommandLinePropertySource;
import org.springframework.core.env.StandardEnvironment;

/**
 * Completes Spring Boot's logs in JSON, and does nothing without them. Every line names the member. What would pass the format by is
 * logged as well: a file of settings that cannot be read, and an exception that ends a thread.
 *
 * <p>It sets the JVM's handler of uncaught exceptions, so it is not for a server that another program embeds.
 */
public final class JsonLogs implements ApplicationListener<ApplicationEvent>, Ordered {

    private static final String CONSOLE = "logging.structured.format.console";
    private static final String FILE = "logging.structured.format.file";

    private boolean settingsRead;

    /** When the files of settings have been read, and before logging is set up. */
    @Override
    public int getOrder() {
        return LoggingApplicationListener.DEFAULT_ORDER - 1;
    }

    @Override
    public void onApplicationEvent(ApplicationEvent event) {
        switch (event) {
            case ApplicationEnvironmentPreparedEvent prepared -> {
                settingsRead = true;
                nameTheMember(prepared.getEnvironment());
            }
            case ApplicationPreparedEvent prepared -> {
                if (!format(prepared.getApplicationContext().getEnvironment()).isEmpty()) {
                    Thread.setDefaultUncaughtExceptionHandler((thread, failure) -> LoggerFactory
                            .getLogger(JsonLogs.class)
                            .error("Thread {} has ended with an exception", thread.getName(), failure));
                }
            }
            case ApplicationFailedEvent failed when !settingsRead -> setUpWithoutFiles(failed.getArgs());
            default -> {
                // No other step of a start concerns the log.
            }
        }
    }

    private static String format(Environment environment) {
        String console = environment.getProperty(CONSOLE, "");
        return console.isEmpty() ? environment.getProperty(FILE, "") : console;
    }

    private static void nameTheMember(ConfigurableEnvironment environment) {
        String format = format(environment);
        if (!format.isEmpty()) {
            // GELF wants an underscore before each field that it does not define.
            String field = format.equalsIgnoreCase("gelf") ? "_member" : "member";
            environment.getPropertySources().addLast(new MapPropertySource("jsonLogs",
                    Map.of("logging.structured.json.add[" + field + "]", "${roster.cluster.member:member-1}")));
        }
    }

    /** Spring Boot sets logging up after it has read the files, and would tell in plain text why it could not. */
    private static void setUpWithoutFiles(String[] arguments) {
        StandardEnvironment environment = new StandardEnvironment();
        environment.getPropertySources().addFirst(new SimpleCommandLinePropertySource(arguments));
        ConfigurationPropertySources.attach(environment);
        if (!environment.getProperty(CONSOLE, "").isEmpty()) {
            nameTheMember(environment);
            LoggingSystem.get(JsonLogs.class.getClassLoader())
                    .initialize(new LoggingInitializationContext(environment), null, null);
        }
    }
}
