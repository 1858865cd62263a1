package dev.roster.spring.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import dev.roster.spring.testing.Applications;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import javax.sql.DataSource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.springframework.beans.factory.config.BeanPostProcessor;
import org.springframework.boot.WebApplicationType;
import org.springframework.boot.autoconfigure.condition.ConditionalOnProperty;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.ConfigurationPropertiesBinding;
import org.springframework.boot.context.properties.EnableConfigurationProperties;
import org.springframework.context.annotation.Bean;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Import;
import org.springframework.context.annotation.Lazy;
import org.springframework.core.convert.converter.Converter;

/** With H2 in memory. Boot's own data source and PostgreSQL are in the system test PasswordRotationIT. */
class HikariPoolsTest {
    @RegisterExtension
    final Applications applications = new Applications();

    private final String url = "jdbc:h2:mem:" + UUID.randomUUID();
    private final String base = "db.jdbc-url=" + url + "\ndb.username=ann\ndb.password=first\n";
    private Connection admin;
    private LiveApplication application;
    private HikariDataSource pool;

    @BeforeEach
    void createUsers() throws SQLException {
        admin = DriverManager.getConnection(url, "sa", "");
        execute("create user ann password 'first'; create user bob password 'second'");
    }

    @AfterEach
    void closeDatabase() throws SQLException {
        admin.close();
    }

    private void start(String content, String... arguments) {
        application = new LiveApplication(applications, Application.class, base + content, arguments);
        pool = application.bean("pool", HikariDataSource.class);
    }

    private void execute(String sql) throws SQLException {
        try (Statement statement = admin.createStatement()) {
            statement.execute(sql);
        }
    }

    private static String query(Connection connection, String sql) throws SQLException {
        try (Statement statement = connection.createStatement(); ResultSet row = statement.executeQuery(sql)) {
            row.next();
            return row.getString(1);
        }
    }

    private String query(String sql) throws SQLException {
        try (Connection connection = pool.getConnection()) {
            return query(connection, sql);
        }
    }

    private void awaitSessions(String user, int count) {
        await().atMost(LiveApplication.SOON).untilAsserted(() -> assertThat(query(admin,
                "select count(*) from information_schema.sessions where user_name = '" + user + "'"))
                .isEqualTo(String.valueOf(count)));
    }

    @Test
    void keepsAPoolOpenThatSpringCloudsListDoesNotCover() throws SQLException {
        start("", "--spring.cloud.refresh.never-refreshable=another");
        query("select 1");

        application.accept(base + "db.maximum-pool-size=3");

        assertThat(pool.getMaximumPoolSize()).isEqualTo(3);
        assertThat(query("select current_user")).isEqualTo("ANN");
    }

    @Test
    void resizesARunningPool() throws SQLException {
        start("db.maximum-pool-size=4");
        query("select 1");
        awaitSessions("ANN", 4);

        assertThat(application.accept(base + "db.maximum-pool-size=1"))
                .containsExactly("db.maximum-pool-size pool IN_EFFECT");
        awaitSessions("ANN", 1);

        application.accept(base);
        assertThat(pool.getMaximumPoolSize()).as("the default of the code").isEqualTo(2);
        assertThat(pool.getMinimumIdle()).isEqualTo(2);
        try (Connection one = pool.getConnection(); Connection other = pool.getConnection()) {
            awaitSessions("ANN", 2);
        }
    }

    @Test
    void setsTimeoutsAsAStartWouldAndReplacesConnectionsForANewLifetime() throws SQLException {
        start("db.maximum-pool-size=1");
        String session = query("select session_id()");

        assertThat(application.accept(base + """
                db.maximum-pool-size=1
                db.connectionTimeout=4000
                db.max-lifetime=60000
                db.idle-timeout=20000
                db.leak-detection-threshold=5
                """)).containsExactlyInAnyOrder("db.connectionTimeout pool UNKNOWN", "db.max-lifetime pool IN_EFFECT",
                "db.idle-timeout pool NOT_USED", "db.leak-detection-threshold pool NOT_USED");

        assertThat(pool.getConnectionTimeout()).isEqualTo(4000);
        assertThat(pool.getMaxLifetime()).isEqualTo(60000);
        assertThat(pool.getLeakDetectionThreshold()).isZero();
        await().atMost(LiveApplication.SOON).until(() -> !query("select session_id()").equals(session));
    }

    @Test
    void reportsATimeoutAsUnknownUntilTheHousekeeperHasRun() throws SQLException {
        start("");
        application.accept(base + "db.validation-timeout=3000");
        assertThat(states()).as("a pool that has not started").containsExactly("db.validation-timeout IN_EFFECT null");
        query("select 1");
        String waiting = "db.connection-timeout UNKNOWN bean 'pool': Hikari picks it up within 30 seconds";
        String timeouts = base + "db.validation-timeout=3000\ndb.connection-timeout=4000\n";

        application.accept(timeouts);
        application.bean(Application.class).seconds.set(29);
        application.accept(timeouts + "db.maximum-pool-size=3");
        assertThat(states()).contains(waiting, "db.maximum-pool-size IN_EFFECT null");

        application.bean(Application.class).seconds.set(35);
        assertThat(states()).contains("db.connection-timeout IN_EFFECT null");
        application.accept(timeouts + "db.leak-detection-threshold=9000");
        assertThat(states()).contains("db.connection-timeout IN_EFFECT null",
                waiting.replace("connection-timeout", "leak-detection-threshold"));
    }

    private List<String> states() {
        return application.bean(RosterConfigSource.class).reports().stream()
                .flatMap(item -> application.bean(PropertyStates.class).of(item).stream())
                .map(one -> one.name() + " " + one.state() + " " + one.detail()).toList();
    }

    @Test
    void leavesAPoolThatStartsWithTheApplicationsConverters() {
        start("db.maximum-pool-size=dozen", "--converter=true");

        assertThat(application.accept(base + "db.maximum-pool-size=3")).isEmpty();

        assertThat(pool.getMaximumPoolSize()).isEqualTo(12);
        assertThat(states()).singleElement().asString().startsWith("db.maximum-pool-size NEEDS_RESTART");
    }

    @Test
    void acceptsAVersionThatNeedsTheApplicationsConverters() {
        start("", "--converter=true");

        assertThat(application.accept(base + "db.maximum-pool-size=dozen"))
                .containsExactly("db.maximum-pool-size pool UNKNOWN");

        assertThat(pool.getMaximumPoolSize()).isEqualTo(2);
        assertThat(application.reject(base + "db.maximum-pool-size=many"))
                .containsExactly("db.maximum-pool-size: expected int");
    }

    @Test
    void restartsWithAPasswordThatWasPublishedTooEarly() throws SQLException {
        start("");
        query("select 1");
        application.reject(base + "db.password=third");

        assertThat(applications.lastGood().resolve("default-orders.json.rejected")).doesNotExist();
        execute("alter user ann set password 'third'");
        assertThat(applications.run(WebApplicationType.NONE, Application.class, "--spring.config.import=roster:")
                .getBean("pool", HikariDataSource.class).getPassword()).isEqualTo("third");
    }

    @Test
    void changesNothingForARejectedVersion() throws SQLException {
        start("");
        query("select 1");
        String larger = base + "db.maximum-pool-size=5\ndb.data-source-properties.MODE=MySQL\n";

        assertThat(application.reject(larger + "db.connection-timeout=10")).singleElement().asString()
                .startsWith("db.connection-timeout: connectionTimeout cannot be less than");
        assertThat(application.reject(base + "db.transaction-isolation=SOME"))
                .containsExactly("db.transaction-isolation: Hikari would not start with it, see the log");
        application.reject(larger + "db.username=bob\ndb.password=second\nveto=true");

        assertThat(pool.getMaximumPoolSize()).isEqualTo(2);
        assertThat(pool.getUsername()).isEqualTo("ann");
        assertThat(pool.getDataSourceProperties()).isEmpty();
    }

    @Test
    void switchesTheUserWithoutInterruptingABorrowedConnection() throws SQLException {
        start("");
        try (Connection borrowed = pool.getConnection()) {
            awaitSessions("ANN", 2);

            assertThat(application.accept(base + "db.username=bob\ndb.password=second"))
                    .containsExactly("db.username pool IN_EFFECT", "db.password pool IN_EFFECT");

            awaitSessions("ANN", 1);
            assertThat(query("select current_user")).isEqualTo("BOB");
            assertThat(query(borrowed, "select current_user")).isEqualTo("ANN");
        }
        awaitSessions("ANN", 0);
    }

    @Test
    void rejectsAPasswordUntilTheDatabaseTakesIt() throws SQLException {
        start("db.maximum-pool-size=1");
        String session = query("select session_id()");
        String rotated = base + "db.maximum-pool-size=1\ndb.password=third";

        assertThat(application.reject(rotated)).containsExactly("db.password: the database denied the login "
                + "(SQL state 28000). Change it in the database first, then publish again; a rotation is retried");
        assertThat(pool.getPassword()).isEqualTo("first");
        assertThat(query("select session_id()")).isEqualTo(session);

        execute("alter user ann set password 'third'");
        application.accept(rotated + "\n# again");
        await().atMost(LiveApplication.SOON).until(() -> !query("select session_id()").equals(session));
    }

    @Test
    void leavesAnotherDatabaseAndItsCredentialsToTheNextStart() throws SQLException {
        start("");
        query("select 1");

        assertThat(application.accept("db.jdbc-url=jdbc:h2:mem:other\ndb.username=ann\ndb.password=other"))
                .containsExactlyInAnyOrder("db.jdbc-url pool NEEDS_RESTART", "db.password pool NEEDS_RESTART");

        assertThat(pool.getJdbcUrl()).isEqualTo(url);
        assertThat(pool.getPassword()).isEqualTo("first");
    }

    @Test
    void findsWrappedAndUnstartedPoolsAndLeavesWhatCodeHasSet() throws SQLException {
        String others = "reports.jdbc-url=" + url + "\nreports.username=bob\nreports.password=second\n";
        start(others);
        HikariDataSource reports = application.bean("reports", DataSource.class).unwrap(HikariDataSource.class);

        assertThat(application
                .accept(base + others + "db.maximum-pool-size=3\nreports.maximum-pool-size=4\nreports.minimum-idle=2"))
                .containsExactlyInAnyOrder("db.maximum-pool-size pool IN_EFFECT",
                        "reports.maximum-pool-size reports IN_EFFECT", "reports.minimum-idle reports UNKNOWN");

        assertThat(pool.isRunning()).isFalse();
        assertThat(reports.getMaximumPoolSize()).isEqualTo(4);
        assertThat(reports.getMinimumIdle()).isZero();
        query("select 1");
        awaitSessions("ANN", 3);
    }

    @Test
    void leavesAPoolThatIsNamedAsNeverRefreshable() {
        start("", "--spring.cloud.refresh.never-refreshable=pool");

        assertThat(application.accept(base + "db.maximum-pool-size=3")).isEmpty();

        assertThat(pool.getMaximumPoolSize()).isEqualTo(2);
    }

    static class Dozens implements Converter<String, Integer> {
        @Override
        public Integer convert(String text) {
            return text.equals("dozen") ? 12 : Integer.parseInt(text);
        }
    }

    @Configuration(proxyBeanMethods = false)
    @Import(LiveApplication.Refresh.class)
    @EnableConfigurationProperties
    static class Application {
        final AtomicLong seconds = new AtomicLong();

        @Bean
        InstantSource rosterClock() {
            return () -> Instant.ofEpochSecond(seconds.get());
        }

        @Bean
        @ConfigurationPropertiesBinding
        @ConditionalOnProperty("converter")
        static Dozens dozens() {
            return new Dozens();
        }

        @Bean
        @ConfigurationProperties("db")
        HikariDataSource pool() {
            HikariDataSource pool = new HikariDataSource();
            pool.setMaximumPoolSize(2);
            return pool;
        }

        @Bean
        @ConfigurationProperties("reports")
        HikariConfig reportsConfig() {
            return new HikariConfig();
        }

        @Bean
        @Lazy
        DataSource reports(HikariConfig reportsConfig) {
            reportsConfig.setMinimumIdle(0);
            return new HikariDataSource(reportsConfig);
        }

        @Bean
        static BeanPostProcessor wrapper() {
            return new BeanPostProcessor() {
                @Override
                public Object postProcessAfterInitialization(Object bean, String name) {
                    return name.equals("reports")
                            ? Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[]{DataSource.class},
                                    (proxy, method, arguments) -> method.invoke(bean, arguments))
                            : bean;
                }
            };
        }
    }
}
