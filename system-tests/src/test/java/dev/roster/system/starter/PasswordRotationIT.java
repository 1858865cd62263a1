package dev.roster.system.starter;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.config.ConfigFormat;
import dev.roster.api.config.PublishRequest;
import dev.roster.test.RosterServerExtension;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The credentials of a real PostgreSQL change under an application that keeps all its connections busy. */
@Tag("long")
class PasswordRotationIT {

    @RegisterExtension
    final RosterServerExtension roster = new RosterServerExtension();

    private Postgres database;
    private Application ledger;
    private long version;

    @ParameterizedTest
    @EnumSource
    void failsNoQuery(BootLine line, @TempDir Path home, @TempDir Path data) throws Exception {
        try (Postgres postgres = new Postgres(data);
                Application application = new Application(roster, "default", "ledger", line, home)) {
            database = postgres;
            ledger = application;
            database.sql("""
                    create table entries (author text default current_user);
                    grant insert on entries to public;
                    create user ann password 'first';
                    create user bob password 'third'""");
            version = roster.client().configs().create("ledger", settings("ann", "first", 3)).version();
            ledger.issueToken().start();
            List<String> first = awaitSessions("ann", 3, List.of());

            // Published too early.
            publish("ann", "second", 3);
            await().atMost(Application.PATIENCE).untilAsserted(() -> assertThat(
                    roster.client().configs().adoption("ledger").toString()).contains("the database denied the login"));
            assertThat(sessions("ann")).isEqualTo(first);

            // The pool tries to grow while its password is no longer valid, and pauses after each failure.
            database.sql("alter user ann password 'second'");
            assertThat(database.run("ann", "first", "select 1").output()).contains("password authentication failed");
            publish("ann", "first", 4);
            await().atMost(Application.PATIENCE).until(() -> ledger.get("/maximum").equals("4"));
            awaitMoreEntries("ann");
            assertThat(sessions("ann")).isEqualTo(first);

            // Only the new password can have opened these sessions.
            publish("ann", "second", 4);
            awaitSessions("ann", 4, first);
            awaitMoreEntries("ann");

            publish("bob", "third", 4);
            awaitSessions("bob", 4, List.of());
            awaitSessions("ann", 0, List.of());
            database.sql("drop user ann");
            awaitMoreEntries("bob");

            String counts = ledger.get("/finish");
            System.out.println(line + ": " + counts);
            assertThat(counts).as(ledger::output)
                    .isEqualTo(database.sql("select count(*) from entries").getFirst() + " succeeded, 0 failed");
            assertThat(ledger.output()).doesNotContain("=second", "=third");
        }
    }

    private PublishRequest settings(String user, String password, int size) {
        return new PublishRequest(ConfigFormat.PROPERTIES, """
                spring.datasource.url=%s
                spring.datasource.username=%s
                spring.datasource.password=%s
                spring.datasource.hikari.maximum-pool-size=%d
                """.formatted(database.url(), user, password, size), null);
    }

    private void publish(String user, String password, int size) {
        version = roster.client().configs().publish("ledger", version, settings(user, password, size)).version();
    }

    private List<String> sessions(String user) throws Exception {
        return database.sql("select pid from pg_stat_activity where usename = '" + user + "' order by pid");
    }

    private List<String> awaitSessions(String user, int count, List<String> replaced) {
        return await().atMost(Application.PATIENCE).until(() -> sessions(user),
                now -> now.size() == count && now.stream().noneMatch(replaced::contains));
    }

    private void awaitMoreEntries(String user) throws Exception {
        long before = entries(user);
        await().atMost(Application.PATIENCE).until(() -> entries(user) >= before + 300);
    }

    private long entries(String user) throws Exception {
        return Long.parseLong(database.sql("select count(*) from entries where author = '" + user + "'").getFirst());
    }
}
