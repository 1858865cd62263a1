package dev.roster.spring.config.live;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.PropertyState;
import dev.roster.spring.client.RosterClientAutoConfiguration;
import dev.roster.spring.config.RosterConfigAutoConfiguration;
import dev.roster.spring.config.RosterLivePropertiesAutoConfiguration;
import dev.roster.spring.testing.Applications;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.logging.LoggingInitializationContext;
import org.springframework.boot.logging.LoggingSystem;
import org.springframework.cloud.autoconfigure.ConfigurationPropertiesRebinderAutoConfiguration;
import org.springframework.cloud.autoconfigure.RefreshAutoConfiguration;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.StandardEnvironment;

/** Compares the levels of Logback after a refresh and its undo with those after a start. */
class LoggingLevelRefresherTest {
    private static final LoggingSystem SYSTEM = LoggingSystem.get(LoggingSystem.class.getClassLoader());
    private static final List<String> LOGGERS = List.of("ROOT", "shop", "shop.xml", "shop.cart", "shop.bank",
            "shop.Outer$Inner", "org.hibernate.SQL");

    @RegisterExtension
    final Applications applications = new Applications();

    private Path logback;

    @ImportAutoConfiguration({RefreshAutoConfiguration.class, ConfigurationPropertiesRebinderAutoConfiguration.class,
            RosterClientAutoConfiguration.class, RosterConfigAutoConfiguration.class,
            RosterLivePropertiesAutoConfiguration.class})
    static class Application {}

    @BeforeEach
    void writeLogbackXml(@TempDir Path directory) throws IOException {
        logback = Files.writeString(directory.resolve("logback.xml"), """
                <configuration>
                  <logger name="shop.xml" level="ERROR"/>
                  <root level="WARN"/>
                </configuration>
                """);
    }

    @AfterAll
    static void restoreLogging() {
        SYSTEM.cleanUp();
        SYSTEM.initialize(new LoggingInitializationContext(new StandardEnvironment()), null, null);
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            a removed level of logback.xml | level: {shop.xml: debug, root: info} | level: {shop: trace}
            a member leaves its level to its group | group.all: shop.cart, level: {all: error, shop.cart: debug} | group.all: shop.cart, level: {all: error}
            a group leaves its level to a member | level: {org.hibernate.SQL: trace, sql: error} | level: {org.hibernate.SQL: trace}
            a group after its member | level: {org.hibernate.SQL: trace, sql: error} | level: {org.hibernate.SQL: trace, sql: error, shop: info}
            a new group | level: {shop: info} | group.all: [shop.cart, shop.xml], level: {all: debug}
            other members | group.all: shop.cart, level: {all: debug} | group.all: shop.bank, level: {all: debug}
            brackets | level: {'[shop.Outer$Inner]': debug} | level: {shop: info}
            another spelling | Level: {shop.cart: debug} | level: {shop: info}
            """)
    void aRefreshGivesTheLevelsOfARestart(String name, String first, String second) {
        Map<String, Level> restarted;
        try (ConfigurableApplicationContext context = start(second)) {
            assertThat(context.isActive()).isTrue();
            restarted = levels();
        }
        RunningItem item = new RunningItem(applications.roster(), start(first));
        Map<String, Level> started = levels();

        Map<String, PropertyState> states = item.publish(yaml(second));
        assertThat(levels()).isEqualTo(restarted).isNotEqualTo(started);
        assertThat(states.values()).containsOnly(PropertyState.IN_EFFECT);

        item.publish(yaml(first));
        assertThat(levels()).as("after the undo").isEqualTo(started);
    }

    private ConfigurableApplicationContext start(String logging) {
        applications.roster().publish("orders", yaml(logging));
        // Spring Boot skips logback.xml if another test has left an application running.
        SYSTEM.cleanUp();
        return applications.run(WebApplicationType.NONE, Application.class, "--spring.config.import=roster:",
                "--logging.config=" + logback);
    }

    private static String yaml(String logging) {
        return "logging: {" + logging + "}";
    }

    private static Map<String, Level> levels() {
        return LOGGERS.stream().collect(Collectors.toMap(name -> name, name -> Stream.of(Level.values())
                .filter(LoggerFactory.getLogger(name)::isEnabledForLevel).reduce((coarser, finer) -> finer)
                .orElseThrow()));
    }
}
