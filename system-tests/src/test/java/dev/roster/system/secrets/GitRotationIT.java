package dev.roster.system.secrets;

import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.system.cloud.ServedRepository;
import dev.roster.system.operations.PlantedSecrets;
import dev.roster.system.starter.Application;
import dev.roster.system.starter.BootLine;
import dev.roster.system.starter.Postgres;
import dev.roster.test.RosterCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Production follows Git and keeps its login in Roster's own store, while an application keeps its connections to PostgreSQL busy. */
@Tag("long")
class GitRotationIT {

    private static final String PRODUCTION = "/namespaces/production";
    private static final String STAGING = "/namespaces/staging";
    private static final int ROTATIONS = 10;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private Path directory;

    @TempDir
    private Path data;

    private JsonApi admin;

    @Test
    void rotationsAPromotionAndARevertFailNoQuery() throws Exception {
        String masterKey = new PlantedSecrets(directory).key("the master key", "roster-master-1.");
        try (Postgres database = new Postgres(data);
                ServedRepository repository = new ServedRepository(directory.resolve("git"));
                RosterCluster cluster = RosterCluster.start(3, member -> member.startTimeout(Duration.ofMinutes(5))
                        .property("roster.secrets.master-key", masterKey)
                        .property("roster.git.allowed-urls", repository.url())
                        .property("roster.git.allowed-addresses", "127.0.0.1"))) {
            database.sql("""
                    create table entries (author text default current_user);
                    grant insert on entries to public;
                    create user ann password 'password-0'; create user bob""");
            admin = JsonApi.of(cluster.addresses().getFirst(), "admin", cluster.adminPassword());
            setLogin(PRODUCTION, "ann", "password-0");
            setLogin(STAGING, "cat", "staging-password");
            IntFunction<String> file = size -> """
                    spring.datasource.url=%s
                    spring.datasource.username={roster}ledger/db#username
                    spring.datasource.password={roster}ledger/db#password
                    spring.datasource.hikari.maximum-pool-size=%d
                    """.formatted(database.url(), size);
            repository.commit(Map.of("ledger.properties", file.apply(3)));
            admin.call("PUT", PRODUCTION + "/git", Map.of("url", repository.url(), "branch", "main", "edits", "commit"))
                    .required();
            awaitFile(file.apply(3));
            admin.call("PUT", PRODUCTION + "/applications/ledger", Map.of()).required();
            String token = admin
                    .call("POST", PRODUCTION + "/applications/ledger/tokens",
                            Map.of("description", "test", "secrets", true))
                    .required().get("secret").asString();

            try (Application ledger = new Application(cluster.members().getFirst(), "production", "ledger",
                    BootLine.BOOT_4_2,
                    Files.createDirectory(directory.resolve("ledger")), BootLine.BOOT_4_2.jars())) {
                ledger.withFile("token", token).start();
                for (int round = 1; round <= ROTATIONS; round++) {
                    awaitQueries(ledger);
                    String user = round % 2 == 1 ? "bob" : "ann";
                    String password = "password-" + round;
                    database.sql("alter user " + user + " password '" + password + "'");
                    setLogin(PRODUCTION, user, password);
                    RotationBed.soon().until(() -> ledger.get("/password"), password::equals);
                    RotationBed.soon().until(
                            () -> database.sql(
                                    "select distinct usename from pg_stat_activity where usename in ('ann', 'bob')"),
                            List.of(user)::equals);
                    database.sql("alter user " + (user.equals("ann") ? "bob" : "ann") + " password 'revoked'");
                    if (round == 3) {

                        admin.call("PUT", STAGING + "/configs/ledger",
                                Map.of("format", "properties", "content", file.apply(4))).required();
                        JsonNode set = admin
                                .call("POST", PRODUCTION + "/config-promotions",
                                        Map.of("from", "staging", "items", List.of("ledger"),
                                                "revision", admin.get(STAGING + "/configs").required().get("revision")))
                                .required().at("/changeSet/id");
                        admin.call("POST", PRODUCTION + "/change-sets/" + set + "/actions", Map.of("action", "publish"))
                                .required();
                        awaitFile(file.apply(4));

                    } else if (round == 7) {
                        repository.commit(Map.of("ledger.properties", file.apply(3)));
                        awaitFile(file.apply(3));
                    }
                    awaitQueries(ledger);
                    assertThat(ledger.get("/password")).isEqualTo(password);
                }
                String result = ledger.get("/finish");
                System.out.println("Production in Git: " + result);
                assertThat(result).as(ledger::output).endsWith(" succeeded, 0 failed");
                assertThat(ledger.output()).doesNotContain("was not applied");
            }
        }
    }

    private void setLogin(String namespace, String user, String password) {
        admin.call("POST", namespace + "/secret-changes",
                Map.of("path", "ledger/db", "fields", Map.of("username", user, "password", password))).required();
    }

    private void awaitFile(String content) {
        RotationBed.soon().untilAsserted(() -> {
            String fetched = admin.call("POST", PRODUCTION + "/git/fetch", Map.of()).text();
            assertThat(admin.get(PRODUCTION + "/configs/ledger?secrets=cipher").json().path("content").asString(""))
                    .as(fetched)
                    .isEqualTo(content);
        });
    }

    private static void awaitQueries(Application ledger) throws Exception {
        long before = Long.parseLong(ledger.get("/succeeded"));
        RotationBed.soon().until(() -> Long.parseLong(ledger.get("/succeeded")) >= before + 100);
    }
}
