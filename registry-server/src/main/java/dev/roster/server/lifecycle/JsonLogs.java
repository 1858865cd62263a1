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
 * Extends Spring Boot's JSON logging, if that is enabled: every line names the member, and unreadable settings files
 * and uncaught exceptions are logged as JSON too. It sets the JVM's default exception handler, so it is not for an
 * embedded server.
 */
public final class JsonLogs implements ApplicationListener<ApplicationEvent>, Ordered {

    private static final String CONSOLE = "logging.structured.format.console";
    private static final String FILE = "logging.structured.format.file";

    private boolean settingsRead;

    /** After the settings files are read, and before logging is set up. */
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

    /** Spring Boot sets up logging after it has read the files, so it would report that failure in plain text. */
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
