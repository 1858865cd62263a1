package dev.roster.server.boot;

import java.io.File;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.stream.Stream;
import org.slf4j.LoggerFactory;
import org.springframework.aot.AotDetector;
import org.springframework.boot.context.event.ApplicationEnvironmentPreparedEvent;
import org.springframework.boot.context.properties.source.ConfigurationPropertyName;
import org.springframework.boot.context.properties.source.ConfigurationPropertySource;
import org.springframework.boot.context.properties.source.ConfigurationPropertySources;
import org.springframework.boot.context.properties.source.ConfigurationPropertyState;
import org.springframework.boot.web.server.servlet.context.ServletWebServerApplicationContext;
import org.springframework.context.ApplicationListener;
import org.springframework.context.aot.AotApplicationContextInitializer;
import org.springframework.core.SpringProperties;
import org.springframework.core.env.Environment;

/**
 * Starts from the bean definitions of {@link SpringAotCompiler}, if they equal what Spring would find by itself. That
 * needs the same libraries, and the same value for every property that a condition read. Roster's optional features are
 * exempt: see {@link OptionalBeans}.
 *
 * <p>Spring's AOT mode applies to the whole JVM, so an embedded server never uses this listener.
 */
final class SpringAot implements ApplicationListener<ApplicationEnvironmentPreparedEvent> {
    static final String INDEX = "/META-INF/roster-aot.properties";
    static final String LIBRARIES = "libraries";
    static final String SETTING = "setting.";
    static final String OPTIONAL = "optional.";

    @Override
    public void onApplicationEvent(ApplicationEnvironmentPreparedEvent event) {
        Properties index = new Properties();
        Optional<String> obstacle;
        try (InputStream in = SpringAot.class.getResourceAsStream(INDEX)) {
            if (in == null) {
                return;
            }
            index.load(in);
            obstacle = obstacle(index, event.getEnvironment());
        } catch (IOException e) {
            obstacle = Optional.of(e.toString());
        }
        SpringProperties.setFlag(AotDetector.AOT_ENABLED, obstacle.isEmpty());
        if (obstacle.isPresent()) {
            LoggerFactory.getLogger(SpringAot.class).info("Starting without Spring AOT: {}", obstacle.get());
            return;
        }
        event.getSpringApplication()
                .setApplicationContextFactory(_ -> new ServletWebServerApplicationContext(new AotBeanFactory()));
        event.getSpringApplication().addInitializers(
                AotApplicationContextInitializer
                        .forInitializerClasses(RosterServer.class.getName() + "__ApplicationContextInitializer"),
                new OptionalBeans(section(index, OPTIONAL)));
    }

    private static Optional<String> obstacle(Properties index, Environment environment) throws IOException {
        if (!environment.getProperty(AotDetector.AOT_ENABLED, Boolean.class, true)) {
            return Optional.of(AotDetector.AOT_ENABLED + " is false");
        }
        if (!libraries().equals(index.getProperty(LIBRARIES))) {
            return Optional.of("the class path has changed");
        }
        return section(index, SETTING).entrySet().stream()
                .filter(setting -> !describe(environment, setting.getKey()).equals(setting.getValue())).findFirst()
                .map(setting -> setting.getKey() + " is set");
    }

    private static Map<String, String> section(Properties index, String prefix) {
        Map<String, String> section = new TreeMap<>();
        index.stringPropertyNames().stream().filter(key -> key.startsWith(prefix))
                .forEach(key -> section.put(key.substring(prefix.length()), index.getProperty(key)));
        return section;
    }

    /** The value of a property, and a mark for each source that has list elements or map entries below it. */
    static String describe(Environment environment, String property) {
        StringBuilder description = new StringBuilder(environment.getProperty(property, "(unset)"));
        ConfigurationPropertyName name = ConfigurationPropertyName.ofIfValid(property);
        for (ConfigurationPropertySource source : ConfigurationPropertySources.get(environment)) {
            if (name != null && source.containsDescendantOf(name) == ConfigurationPropertyState.PRESENT) {
                description.append('+');
            }
        }
        return description.toString();
    }

    static List<Path> classPath() {
        return Stream.of(System.getProperty("java.class.path").split(File.pathSeparator))
                .map(entry -> Path.of(entry).toAbsolutePath()).toList();
    }

    /**
     * The names and sizes of all class path entries but the first, which holds the generated code, and the test kit's,
     * which has no beans.
     */
    static String libraries() throws IOException {
        List<Path> entries = new ArrayList<>(classPath());
        Path server = entries.removeFirst();
        Optional.ofNullable(System.getProperty("roster.test-kit")).map(Path::of).ifPresent(entries::remove);
        try (JarFile jar = new JarFile(server.toFile())) {
            Optional.ofNullable(jar.getManifest())
                    .map(manifest -> manifest.getMainAttributes().getValue(Attributes.Name.CLASS_PATH))
                    .ifPresent(names -> Stream.of(names.split(" ")).map(server::resolveSibling).forEach(entries::add));
        }
        Set<String> libraries = new TreeSet<>();
        for (Path entry : entries) {
            if (Files.exists(entry)) {
                libraries.add(entry.getFileName() + ":" + Files.size(entry));
            }
        }
        return String.join(" ", libraries);
    }
}
