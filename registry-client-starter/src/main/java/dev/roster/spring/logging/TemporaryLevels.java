package dev.roster.spring.logging;

import dev.roster.api.logging.TemporaryLogLevel;
import dev.roster.client.LogLevelReceiver;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.springframework.boot.context.properties.bind.Bindable;
import org.springframework.boot.context.properties.bind.Binder;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerConfiguration;
import org.springframework.boot.logging.LoggerGroup;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.core.env.Environment;

/**
 * Lays temporary log levels over the configured ones, through Spring Boot's {@link LoggingSystem}. Thread-safe.
 *
 * <p>For each logger that it touches, it keeps the level to go back to. That is the logger's own level from before,
 * which may come from {@code logback.xml}, until a refresh sets or removes its {@code logging.level}.
 */
final class TemporaryLevels implements LogLevelReceiver.Target {
    private static final Logger LOG = LoggerFactory.getLogger(TemporaryLevels.class);

    private static final String ROOT = LoggingSystem.ROOT_LOGGER_NAME;

    private final LoggingSystem system;
    private final Environment environment;
    private final @Nullable LoggerGroups groups;
    private final Function<String, @Nullable LogLevel> unconfigured;

    /** By id, the oldest first. */
    private final Map<String, Applied> applied = new LinkedHashMap<>();

    /** By logger. An entry outlasts its level until the next refresh, which may have been under way when it ended. */
    private final Map<String, Baseline> baselines = new HashMap<>();

    private record Applied(List<String> loggers, LogLevel level) {}

    /**
     * @param level null if the logger inherits its level
     * @param property what {@code logging.level} said of the logger then, null if nothing
     */
    private record Baseline(@Nullable LogLevel level, @Nullable LogLevel property) {}

    /** @param unconfigured returns the level that a logger has without {@code logging.level} */
    TemporaryLevels(LoggingSystem system, Environment environment, @Nullable LoggerGroups groups,
            Function<String, @Nullable LogLevel> unconfigured) {
        this.unconfigured = unconfigured;
        this.system = system;
        this.environment = environment;
        this.groups = groups;
    }

    @Override
    public synchronized void apply(TemporaryLogLevel request) {
        Applied level = new Applied(loggers(request.logger()), LogLevel.valueOf(request.level()));
        Map<String, LogLevel> properties = properties();
        for (String logger : level.loggers) {
            if (temporary(logger).isEmpty()) {
                baselines.put(logger, new Baseline(ownLevel(logger), properties.get(logger)));
            }
        }
        // Logged first, since the level may silence this logger.
        LOG.info("Temporary log level {} for {} begins. It was set by {}, and ends in {} s", request.level(),
                request.logger(), request.setBy(), request.remaining().plusMillis(500).toSeconds());
        applied.put(request.id(), level);
        try {
            level.loggers.forEach(this::update);
            level.loggers.forEach(logger -> verify(logger, level.level));
        } catch (RuntimeException | Error e) {
            applied.remove(request.id());
            level.loggers.forEach(this::update);
            throw e;
        }
    }

    @Override
    public synchronized void restore(TemporaryLogLevel request) {
        Map<String, Applied> before = new LinkedHashMap<>(applied);
        Applied level = applied.remove(request.id());
        if (level != null) {
            try {
                level.loggers.forEach(this::update);
            } catch (RuntimeException | Error e) {
                // It keeps its place and its baselines for the next attempt.
                applied.clear();
                applied.putAll(before);
                throw e;
            }
            LOG.info("Temporary log level {} for {} has ended", request.level(), request.logger());
        }
    }

    /** Call after a refresh has set the configured levels: notes them for later, and applies the temporary ones again. */
    synchronized void refreshed() {
        if (baselines.isEmpty()) {
            return;
        }
        Map<String, LogLevel> properties = properties();
        for (Map.Entry<String, Baseline> entry : baselines.entrySet()) {
            String logger = entry.getKey();
            LogLevel property = properties.get(logger);
            // A level that began during the refresh has noted the new property with the logger's old level.
            boolean configured = property != null || entry.getValue().property != null;
            if (configured) {
                entry.setValue(new Baseline(property == null ? unconfigured.apply(logger) : property, property));
            }
            if (configured || temporary(logger).isPresent()) {
                update(logger);
            }
        }
        baselines.keySet().removeIf(logger -> temporary(logger).isEmpty());
    }

    private void update(String logger) {
        Baseline baseline = Objects.requireNonNull(baselines.get(logger));
        system.setLogLevel(logger.equals(ROOT) ? null : logger, temporary(logger).orElse(baseline.level));
    }

    private Optional<LogLevel> temporary(String logger) {
        return applied.values().stream().filter(level -> level.loggers.contains(logger)).map(Applied::level)
                .reduce((earlier, later) -> later);
    }

    /** A logging system that is switched off accepts every level and does nothing. */
    private void verify(String logger, LogLevel level) {
        if (ownLevel(logger) != level) {
            throw new IllegalStateException(
                    system.getClass().getSimpleName() + " did not set " + logger + " to " + level);
        }
    }

    private @Nullable LogLevel ownLevel(String logger) {
        // Only the list has the same name for the root logger in all logging systems.
        LoggerConfiguration configuration = logger.equals(ROOT)
                ? system.getLoggerConfigurations().stream().filter(one -> one.getName().equals(ROOT)).findFirst()
                        .orElse(null)
                : system.getLoggerConfiguration(logger);
        return configuration == null ? null : configuration.getConfiguredLevel();
    }

    /** Returns {@code logging.level} by logger. As in Spring Boot, the last entry for a logger wins. */
    private Map<String, LogLevel> properties() {
        Map<String, LogLevel> levels = new HashMap<>();
        Binder.get(environment).bind("logging.level", Bindable.mapOf(String.class, LogLevel.class)).orElse(Map.of())
                .forEach((name, level) -> loggers(name).forEach(logger -> levels.put(logger, level)));
        return levels;
    }

    private List<String> loggers(String name) {
        LoggerGroup group = groups == null ? null : groups.get(name);
        return (group != null && group.hasMembers() ? group.getMembers() : List.of(name)).stream()
                .map(logger -> logger.equalsIgnoreCase(ROOT) ? ROOT : logger).toList();
    }
}
