package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariDataSource;
import dev.roster.spring.testing.Applications;
import dev.roster.spring.testing.FakeRoster;
import java.nio.file.Files;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Objects;
import java.util.UUID;
import org.awaitility.core.ConditionFactory;
import org.h2.jdbcx.JdbcDataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.ImportAutoConfiguration;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.cloud.context.config.annotation.RefreshScope;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;

/** A referenced secret changes, so the same version arrives with other content. The real parts are in VaultRotationIT. */
class RotationTest {
    @RegisterExtension
    final Applications applications = new Applications();

    private final FakeRoster roster = applications.roster();
    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final String base = "db.jdbc-url=" + url + "\ndb.username=ann\ndb.password=first\nother.password=first\n";
    private Connection admin;
    private ConfigurableApplicationContext context;

    @BeforeEach
    void startWithFirstPassword() throws SQLException {
        admin = DriverManager.getConnection(url, "sa", "");
        execute("create user ann password 'first'");
        roster.publish("orders", "properties", base + "mode=open");
        start();
    }

    @AfterEach
    void closeDatabase() throws SQLException {
        admin.close();
    }

    @Test
    void reachesPoolsTheReportAndTheLastGoodCopy() throws SQLException {
        rotate("first", "second");

        awaitPassword("second");
        soon().until(() -> context.getBean(JdbcDataSource.class).getPassword().equals("second"));
        awaitReport("\"appliedRevision\":2");
        context.close();
        roster.leave();
        start();
        assertThat(password()).isEqualTo("second");
    }

    @Test
    void retriesALoginUntilTheDatabaseAcceptsIt() throws SQLException {
        roster.rotate("orders", "first", "second");
        awaitReport("the database denied the login");
        assertThat(password()).isEqualTo("first");

        execute("alter user ann set password 'second'");

        awaitPassword("second");
        soon().until(() -> report().rejected() == null);
    }

    @Test
    void appliesAVersionThatWasPublishedWhileTheLoginWasDenied() throws SQLException {
        roster.rotate("orders", "first", "second").publish("orders", "properties", base.replace("first", "second"));
        awaitRejected(2);

        execute("alter user ann set password 'second'");

        awaitPassword("second");
        soon().until(() -> report().applied() == 2);
    }

    @Test
    void reachesAnInstanceThatHasRejectedTheCurrentVersion() throws SQLException {
        roster.publish("orders", "properties", base + "mode=closed");
        awaitRejected(2);

        rotate("first", "second");

        awaitPassword("second");
        awaitReport("\"appliedRevision\":3");
        assertThat(report().applied()).isEqualTo(1);
        assertThat(report().rejected()).isEqualTo(2);
    }

    @Test
    void startsOnTheLastGoodVersionWithTheCurrentPassword() throws SQLException {
        roster.publish("orders", "properties", base + "mode=closed");
        soon().until(() -> Files.exists(applications.lastGood().resolve("default-orders.json.rejected")));
        context.close();
        rotate("first", "second");

        start();

        assertThat(context.getBean("passwordAtStart")).isEqualTo("second");
        assertThat(report().applied()).isEqualTo(1);
    }

    @Test
    void doesNotRememberARejectedRotationForTheNextStart() {
        roster.rotate("orders", "open", "closed");

        awaitReport("in bean 'gate'");

        assertThat(applications.lastGood().resolve("default-orders.json.rejected")).doesNotExist();
    }

    private void start() {
        context = applications.run(WebApplicationType.NONE, Application.class, "--spring.config.import=roster:");
    }

    private void rotate(String from, String to) throws SQLException {
        execute("alter user ann set password '" + to + "'");
        roster.rotate("orders", from, to);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = admin.createStatement()) {
            statement.execute(sql);
        }
    }

    private String password() {
        return context.getBean(HikariDataSource.class).getPassword();
    }

    private RosterConfigSource.Report report() {
        return context.getBean(RosterConfigSource.class).reports().stream()
                .filter(one -> one.item().name().equals("orders")).findFirst().orElseThrow();
    }

    private void awaitPassword(String expected) {
        soon().until(this::password, expected::equals);
    }

    private void awaitRejected(long version) {
        soon().until(() -> Objects.equals(report().rejected(), version));
    }

    private void awaitReport(String part) {
        soon().untilAsserted(() -> assertThat(roster.reports()).last().asString().contains(part));
    }

    private static ConditionFactory soon() {
        return await().atMost(LiveApplication.SOON);
    }

    @Configuration(proxyBeanMethods = false)
    @EnableConfigurationProperties
    @Import(LiveApplication.Refresh.class)
    @ImportAutoConfiguration(RosterConfigReportAutoConfiguration.class)
    static class Application {
        @Bean
        @ConfigurationProperties("db")
        HikariDataSource pool() {
            return new HikariDataSource();
        }

        @Bean
        @ConfigurationProperties("other")
        JdbcDataSource other() {
            return new JdbcDataSource();
        }

        @Bean
        String passwordAtStart(@Value("${db.password}") String password) {
            return password;
        }

        @Bean
        @RefreshScope
        Runnable gate(@Value("${mode:open}") String mode) {
            if (mode.equals("closed")) {
                throw new IllegalStateException("on purpose");
            }
            return () -> {};
        }
    }
}
