package dev.roster.spring.logging;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.api.logging.LogLevelState;
import dev.roster.api.logging.TemporaryLogLevel;
import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.logging.Level;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.springframework.boot.logging.LogLevel;
import org.springframework.boot.logging.LoggerGroups;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.boot.logging.java.JavaLoggingSystem;
import org.springframework.mock.env.MockEnvironment;
import org.springframework.mock.env.MockPropertySource;

/** With {@code java.util.logging}. {@code TemporaryLogLevelIT} has Logback and a real refresh. */
class TemporaryLevelsTest {
    private final LoggingSystem system = new JavaLoggingSystem(getClass().getClassLoader());
    private final MockEnvironment environment = new MockEnvironment();
    private final Map<String, LogLevel> unconfigured = new HashMap<>(Map.of("ROOT", LogLevel.INFO));
    private final TemporaryLevels levels = new TemporaryLevels(system, environment,
            new LoggerGroups(Map.of("money", List.of("temporary.cart", "temporary.bank"))), unconfigured::get);

    private final Level rootLevel = Logger.getLogger("").getLevel();

    @AfterEach
    void reset() {
        Logger.getLogger("").setLevel(rootLevel);
        system.setLogLevel("temporary.cart", null);
        system.setLogLevel("temporary.bank", null);
    }

    @Test
    void restoresEachMemberOfAGroupToItsOwnLevel() {
        system.setLogLevel("temporary.bank", LogLevel.ERROR);

        TemporaryLogLevel group = apply("money", "DEBUG");
        assertThat(cartAndBank()).containsExactly(LogLevel.DEBUG, LogLevel.DEBUG);

        levels.restore(group);
        assertThat(cartAndBank()).containsExactly(null, LogLevel.ERROR);
    }

    @Test
    void theLaterOfOverlappingLevelsWinsAndNeitherOutlivesItsEnd() {
        TemporaryLogLevel group = apply("money", "DEBUG");
        TemporaryLogLevel cart = apply("temporary.cart", "TRACE");
        assertThat(cartAndBank()).containsExactly(LogLevel.TRACE, LogLevel.DEBUG);

        levels.restore(group);
        assertThat(cartAndBank()).containsExactly(LogLevel.TRACE, null);
        levels.restore(cart);
        assertThat(cartAndBank()).containsExactly(null, null);
    }

    @Test
    void outlastsARefreshAndEndsAtWhatItConfigured() {
        configure("money", LogLevel.WARN, "temporary.cart", "temporary.bank");
        TemporaryLogLevel group = apply("money", "DEBUG");

        configure("money", null, "temporary.cart", "temporary.bank");
        configure("temporary.bank", LogLevel.ERROR, "temporary.bank");
        levels.refreshed();
        assertThat(cartAndBank()).containsExactly(LogLevel.DEBUG, LogLevel.DEBUG);

        levels.restore(group);
        assertThat(cartAndBank()).containsExactly(null, LogLevel.ERROR);
    }

    @Test
    void anEndInTheMiddleOfARefreshDoesNotUndoIt() {
        TemporaryLogLevel cart = apply("temporary.cart", "DEBUG");

        configure("temporary.cart", LogLevel.WARN, "temporary.cart");
        levels.restore(cart);
        levels.refreshed();

        assertThat(cartAndBank()).containsExactly(LogLevel.WARN, null);
    }

    @Test
    void aStartInTheMiddleOfARefreshEndsAtTheNewConfiguration() {
        configure("temporary.cart", LogLevel.ERROR, "temporary.cart");

        configure("temporary.cart", LogLevel.WARN);
        TemporaryLogLevel cart = apply("temporary.cart", "DEBUG");
        system.setLogLevel("temporary.cart", LogLevel.WARN);
        levels.refreshed();
        levels.restore(cart);

        assertThat(cartAndBank()).containsExactly(LogLevel.WARN, null);
    }

    @Test
    void anEndThatFailedCanBeRepeated() {
        AtomicBoolean broken = new AtomicBoolean();
        TemporaryLevels fragile = new TemporaryLevels(new JavaLoggingSystem(getClass().getClassLoader()) {
            @Override
            public void setLogLevel(String logger, LogLevel level) {
                if (broken.getAndSet(false)) {
                    throw new IllegalStateException("reconfiguring");
                }
                system.setLogLevel(logger, level);
            }
        }, environment, null, unconfigured::get);
        TemporaryLogLevel cart = level("temporary.cart", "DEBUG");
        fragile.apply(cart);

        broken.set(true);
        assertThatThrownBy(() -> fragile.restore(cart)).hasMessage("reconfiguring");
        fragile.refreshed();
        fragile.restore(cart);

        assertThat(cartAndBank()).containsExactly(null, null);
    }

    @Test
    void aLevelWhosePropertyWasRemovedEndsAtThatOfTheLoggingConfiguration() {
        unconfigured.put("temporary.cart", LogLevel.ERROR);
        configure("temporary.cart", LogLevel.WARN, "temporary.cart");
        TemporaryLogLevel cart = apply("temporary.cart", "DEBUG");

        configure("temporary.cart", null);
        levels.refreshed();
        levels.restore(cart);

        assertThat(cartAndBank()).containsExactly(LogLevel.ERROR, null);
    }

    @Test
    void theRootLoggerAlwaysKeepsALevel() {
        configure("root", LogLevel.WARN, "ROOT");
        levels.restore(apply("ROOT", "ERROR"));
        assertThat(Logger.getLogger("").getLevel()).isEqualTo(Level.WARNING);

        TemporaryLogLevel root = apply("ROOT", "ERROR");
        configure("root", null);
        levels.refreshed();
        assertThat(Logger.getLogger("").getLevel()).isEqualTo(Level.SEVERE);

        levels.restore(root);
        assertThat(Logger.getLogger("").getLevel()).isEqualTo(Level.INFO);
    }

    @Test
    void failsIfTheLoggingSystemIgnoresTheLevel() {
        LoggingSystem deaf = new JavaLoggingSystem(getClass().getClassLoader()) {
            @Override
            public void setLogLevel(String logger, LogLevel level) {}
        };

        assertThatThrownBy(() -> new TemporaryLevels(deaf, environment, null, unconfigured::get)
                .apply(level("temporary.cart", "DEBUG")))
                .hasMessageContaining("did not set temporary.cart to DEBUG");
    }

    /** Changes a property and its loggers, as a refresh does. */
    private void configure(String name, @Nullable LogLevel level, String... loggers) {
        Properties properties = (Properties) environment.getPropertySources()
                .get(MockPropertySource.MOCK_PROPERTIES_PROPERTY_SOURCE_NAME).getSource();
        properties.compute("logging.level." + name, (key, before) -> level == null ? null : level.name());
        List.of(loggers).forEach(logger -> system.setLogLevel(logger, level));
    }

    private List<LogLevel> cartAndBank() {
        return Stream.of("temporary.cart", "temporary.bank")
                .map(logger -> system.getLoggerConfiguration(logger).getConfiguredLevel()).toList();
    }

    private TemporaryLogLevel apply(String logger, String level) {
        TemporaryLogLevel request = level(logger, level);
        levels.apply(request);
        return request;
    }

    private static TemporaryLogLevel level(String logger, String level) {
        return new TemporaryLogLevel(logger + level, logger, level, LogLevelState.PENDING, Duration.ofMinutes(15),
                Instant.EPOCH, Instant.EPOCH, "alice", "", null);
    }
}
