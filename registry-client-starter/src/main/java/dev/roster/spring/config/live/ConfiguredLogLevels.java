package dev.roster.spring.config.live;

import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.ResolvableType;
import org.springframework.core.env.Environment;
import org.springframework.util.MultiValueMap;

/**
 * Applies {@code logging.group} and {@code logging.level} as Spring Boot does at startup, and undoes the entries that
 * have been removed. Thread-safe.
 */
public final class ConfiguredLogLevels {
    static final String BEAN = "rosterConfiguredLogLevels";
    static final String LEVELS = "logging.level";

    private static final String ROOT = LoggingSystem.ROOT_LOGGER_NAME;
    private static final Bindable<Map<String, List<String>>> GROUPS = Bindable
            .of(ResolvableType.forClassWithGenerics(MultiValueMap.class, String.class, String.class).asMap());

    private final Environment environment;
    private final LoggingSystem system;
    private final LoggerGroups groups;
    private final Map<String, LogLevel> baseLevels;

    /** The members that groups have without {@code logging.group}. */
    private final Map<String, List<String>> baseGroups = new HashMap<>();

    private Set<String> configuredGroups;
    private Set<String> configuredLoggers;

    /** Call while the environment has the properties that Spring Boot has applied. */
    ConfiguredLogLevels(Environment environment, LoggingSystem system, LoggerGroups groups,
            Map<String, LogLevel> baseLevels) {
        this.environment = environment;
        this.system = system;
        this.groups = groups;
        this.baseLevels = Map.copyOf(baseLevels);
        configuredGroups = bindGroups().keySet();
        // As text, since a level that was added after logging was set up must not fail the start.
        configuredLoggers = byLogger(bindLevels(String.class)).keySet();
        groups.forEach(group -> baseGroups.put(group.getName(), group.getMembers()));
        baseGroups.keySet().removeAll(configuredGroups);
    }

    /** Returns the level that a logger has without {@code logging.level}; null if it inherits its level. */
    public @Nullable LogLevel baseLevel(String logger) {
        // The root logger has no parent to inherit from.
        return logger.equals(ROOT) ? baseLevels.getOrDefault(ROOT, LogLevel.INFO) : baseLevels.get(logger);
    }

    /** Applies what the environment has now. Changes nothing if that does not bind. */
    synchronized void apply() {
        Map<String, List<String>> members = bindGroups();
        Map<String, LogLevel> levels = bindLevels(LogLevel.class);
        configuredGroups.stream().filter(name -> !members.containsKey(name))
                .forEach(name -> groups.putAll(Map.of(name, baseGroups.getOrDefault(name, List.of()))));
        groups.putAll(members);
        configuredGroups = members.keySet();
        // Only for what Actuator shows of the group.
        groups.forEach(group -> group.configureLogLevel(levels.get(group.getName()), (logger, level) -> {}));

        Map<String, LogLevel> byLogger = byLogger(levels);
        byLogger.forEach(this::set);
        configuredLoggers.stream().filter(logger -> !byLogger.containsKey(logger))
                .forEach(logger -> set(logger, baseLevel(logger)));
        configuredLoggers = byLogger.keySet();
    }

    private void set(String logger, @Nullable LogLevel level) {
        system.setLogLevel(logger.equals(ROOT) ? null : logger, level);
    }

    private Map<String, List<String>> bindGroups() {
        return Binder.get(environment).bind("logging.group", GROUPS).orElseGet(Map::of);
    }

    private <T> Map<String, T> bindLevels(Class<T> type) {
        return Binder.get(environment).bind(LEVELS, Bindable.mapOf(String.class, type)).orElseGet(Map::of);
    }

    /** Replaces groups with their members. As in Spring Boot, the last entry for a logger wins. */
    private <T> Map<String, T> byLogger(Map<String, T> levels) {
        Map<String, T> byLogger = new LinkedHashMap<>();
        levels.forEach((name, level) -> {
            LoggerGroup group = groups.get(name);
            for (String logger : group != null && group.hasMembers() ? group.getMembers() : List.of(name)) {
                byLogger.put(logger.equalsIgnoreCase(ROOT) ? ROOT : logger, level);
            }
        });
        return byLogger;
    }
}
