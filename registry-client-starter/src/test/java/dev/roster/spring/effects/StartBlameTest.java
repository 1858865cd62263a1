package dev.roster.spring.effects;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.roster.spring.testing.Applications;
import java.net.ConnectException;
import java.sql.SQLException;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;
import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;

/** Which change is blamed for a start that fails after the trial binding. Each is published together with a harmless one. */
@ExtendWith(OutputCaptureExtension.class)
class StartBlameTest {

    private static final String FIRST = "workers: ${threads}\nthreads: 1\nspring.datasource.url: jdbc:x://db/a\n";

    @RegisterExtension
    final Applications applications = new Applications().with("spring.config.import", "roster:")
            .with("roster.config.timeout", "60s");

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            pool.size: 0                            |              | pool.size
            threads: 0                              |              | threads
            mode: none                              |              | mode
            cache.enabled: false                    |              | cache.enabled
            broker.host: other.test                 |              | broker.host
            spring.datasource.url: jdbc:x://other   |              | spring.datasource.url
            spring.datasource.password: typo        |              | spring.datasource.password
            spring.datasource.url: jdbc:x://db/a?b=c| sql          |
            spring.datasource.password: next        | sql          |
            pool.size: 7                            | refused      |
            pool.size: 7                            | sql          |
            pool.size: 7                            | without-cause|
            broker.timeout: 30000                   | refused      |
            unrelated: 1                            | bug          |
            pool.size: 7                            | missing-class|
            """)
    void blamesOnlyWhatTheFailurePointsTo(String change, String outage, String blamed, CapturedOutput output) {
        applications.roster().publish("orders", FIRST);
        applications.run(WebApplicationType.NONE, Application.class).close();
        applications.roster().publish("orders", "a-greeting: Connection\n" + FIRST + "---\n" + change);

        assertThatThrownBy(() -> applications.run(WebApplicationType.NONE, Application.class, "--outage=" + outage));

        if (blamed == null) {
            assertThat(output).doesNotContain("apparently because");
            assertThat(applications.lastGood().resolve("default-orders.json.rejected")).doesNotExist();
        } else {
            assertThat(output).contains("apparently because item default/orders has changed " + blamed + ":");
            assertThat(applications.run(WebApplicationType.NONE, Application.class).isActive()).isTrue();
        }
    }

    @ConfigurationProperties("pool")
    record PoolProperties(@DefaultValue("5") int size) {}

    record Part() {}

    record Cache() {}

    @EnableConfigurationProperties(PoolProperties.class)
    static class Application {

        private static Part require(boolean condition) {
            if (!condition) {
                throw new IllegalArgumentException("out of range");
            }
            return new Part();
        }

        @Bean
        Part pool(PoolProperties properties, @Value("${outage:}") String outage,
                @Value("${spring.datasource.url:}") String url, @Value("${broker.host:first.test}") String host,
                @Value("${broker.timeout:1}") int timeout, @Value("${spring.datasource.password:}") String password)
                throws ConnectException, SQLException {
            if (outage.equals("refused") || !host.equals("first.test")) {
                throw new ConnectException("Connection to " + host + " failed after " + timeout + " ms");
            }
            if (outage.equals("sql") || !url.startsWith("jdbc:x://db/")) {
                throw new SQLException("Communications link failure", "08S01");
            }
            if (password.equals("typo")) {
                throw new SQLException("password authentication failed", "28P01");
            }
            return switch (outage) {
                case "without-cause" -> throw new IllegalStateException("The database is down");
                case "bug" -> throw new NullPointerException();
                case "missing-class" -> throw new NoClassDefFoundError("org/example/Driver");
                default -> require(properties.size() > 0);
            };
        }

        @Bean
        Part workers(@Value("${workers}") int workers) {
            return require(workers > 0);
        }

        @Bean
        Part mode(Environment environment) {
            return require(!"none".equals(environment.getProperty("mode")));
        }

        @Bean
        @ConditionalOnProperty(name = "cache.enabled", matchIfMissing = true)
        Cache cache() {
            return new Cache();
        }

        @Bean
        Part reader(Cache cache) {
            return new Part();
        }
    }
}
