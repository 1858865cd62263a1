package dev.roster.system.secrets;

import static dev.roster.system.secrets.RotationBed.SHOP;
import static dev.roster.system.secrets.RotationBed.soon;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ClientState;
import dev.roster.api.config.ItemClient;
import dev.roster.api.config.ItemClients;
import dev.roster.api.secrets.ReferenceStatus;
import dev.roster.api.secrets.StoreFailure.Cause;
import dev.roster.client.ApiCall;
import dev.roster.system.JavaProcess;
import dev.roster.system.operations.ConsoleVisitor;
import dev.roster.system.operations.PlantedSecrets;
import dev.roster.system.starter.Application;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterProcess;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.zip.ZipInputStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/** Vault rotates the login of an application that keeps all its connections to PostgreSQL busy, and fails in several ways. */
@Tag("long")
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class VaultRotationIT {
    private static final String KV = "{vault}shop/db";
    private static final int ROTATIONS = 10;
    private static final int POOL = 3;

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;
    @TempDir
    private static Path data;
    private static RotationBed bed;

    private String password;

    @BeforeAll
    static void start() throws Exception {
        bed = new RotationBed(directory);
        bed.start(data);
    }

    @AfterAll
    static void stop() {
        bed.close();
    }

    @BeforeEach
    void useAnn() throws Exception {
        bed.cluster.members().stream().filter(member -> !member.isRunning()).forEach(RosterProcess::restart);
        password = bed.rotateTo("ann");
        bed.push(KV, POOL);
        bed.awaitDelivered(password);
    }

    /** Needs nothing of a new starter, so it also runs with {@code -Droster.starter.jars}. */
    @Test
    void alternatingAccountsFailNoQuery() throws Exception {
        try (Application ledger = bed.startLedger()) {
            awaitQueries(ledger);
            long version = clients().version();
            List<Long> millis = new ArrayList<>();
            for (int round = 1; round <= ROTATIONS; round++) {
                killLeaderHalfway(round);
                String user = round % 2 == 1 ? "bob" : "ann";
                password = bed.rotateTo(user);
                Instant rotated = Instant.now();
                awaitPassword(ledger);
                millis.add(rotated.until(Instant.now()).toMillis());
                soon().until(
                        () -> bed.database
                                .sql("select distinct usename from pg_stat_activity where usename in ('ann', 'bob')"),
                        List.of(user)::equals);
                bed.setInDatabase(user.equals("ann") ? "bob" : "ann", bed.newPassword());
                awaitQueries(ledger);
            }
            System.out.println(
                    "Alternating accounts: " + ledger.get("/finish") + "; ms until the pool had each: " + millis);
            assertNoneFailed(ledger);
            assertThat(ledger.output()).as("name and password came together").doesNotContain("was not applied");
            assertThat(clients().version()).isEqualTo(version);
        }
    }

    /** Vault rotates by its own schedule, more often than the poll interval. */
    @Test
    void aStaticRoleReachesThePool() throws Exception {
        bed.vault.post("sys/mounts/database", Map.of("type", "database"));
        bed.vault.post("database/config/shop",
                Map.of("plugin_name", "postgresql-database-plugin", "allowed_roles", "ledger",
                        "connection_url",
                        bed.database.url().replace("jdbc:postgresql://", "postgresql://postgres:postgres@")));
        rotateEvery("1h");
        bed.bind("vault-db", "vault_database", "PT30S", Map.of());
        bed.push("{vault-db}ledger", POOL);
        bed.awaitDelivered(staticLogin().password());
        try (Application ledger = bed.startLedger()) {
            awaitQueries(ledger);
            bed.vault.post("database/rotate-role/ledger", Map.of());
            rotateEvery("10s");
            bed.api().tell(ApiCall.post(SHOP + "/secret-stores/vault-db/refresh"));
            awaitStaticLogin(ledger);
            List<Long> millis = new ArrayList<>();
            for (int round = 1; round <= ROTATIONS; round++) {
                List<String> before = staticSessions();
                Instant rotated = soon().until(this::staticLogin, login -> !login.password().equals(password)).since();
                killLeaderHalfway(round);
                awaitStaticLogin(ledger);
                millis.add(rotated.until(Instant.now()).toMillis());
                soon().until(this::staticSessions, now -> !now.isEmpty() && now.stream().noneMatch(before::contains));
            }
            awaitQueries(ledger);
            System.out.println("Static role: " + ledger.get("/finish") + "; ms until the pool had each: " + millis);
        } finally {
            rotateEvery("1h");
        }
    }

    @Test
    void anInstanceThatRejectedAChangeCatchesUpAndTheConsoleShowsIt() throws Exception {
        try (Application ledger = bed.startLedger(); ConsoleVisitor console = bed.signIn()) {
            awaitQueries(ledger);
            password = bed.newPassword();
            bed.setInVault("bob", password);
            awaitClient(ledger, ClientState.REJECTED, true);
            awaitGroup(console, ledger, "Older value");

            bed.setInDatabase("bob", password);
            awaitPassword(ledger);
            awaitClient(ledger, ClientState.IN_EFFECT, false);
            awaitGroup(console, ledger, "Current value");

            bed.push(KV, 0);
            awaitClient(ledger, ClientState.REJECTED, false);
            password = bed.rotateTo("ann");
            awaitPassword(ledger);
            awaitClient(ledger, ClientState.REJECTED, false);
            assertNoneFailed(ledger);

            ledger.close();
            password = bed.rotateTo("ann");
            bed.awaitDelivered(password);
            ledger.start();
            awaitQueries(ledger);
            assertThat(ledger.output()).contains("starts with what other instances have run");
            assertNoneFailed(ledger);
        }
    }

    @Test
    void renderedFilesAndProgramsGetARotationThroughTheAgent(@TempDir Path files) throws Exception {
        Path rules = Files.createDirectory(files.resolve("rules"));
        Files.writeString(rules.resolve("login.ftl"), "${properties('ledger')['spring.datasource.password']}");
        Files.writeString(rules.resolve("login.yaml"), "{template: login.ftl, to: ../login, syntax: text}");
        int port = FreePorts.next();
        String url = "--url=http://127.0.0.1:" + port;
        String token = "--token-file=" + bed.tokenFile();
        try (JavaProcess agent = bed.startCommand("agent", "--roster.agent.port=" + port,
                "--roster.agent.servers=" + bed.addresses(),
                "--roster.agent.cache.directory=" + bed.written.resolve("cache"))) {
            soon().untilAsserted(() -> assertThat(agent.output()).contains("The agent serves"));
            try (JavaProcess render = bed.startCommand("render", rules.toString(), url, token, "--namespace=shop")) {
                soon().untilAsserted(() -> assertThat(files.resolve("login")).as(render::output).hasContent(password));
                password = bed.rotateTo("bob");
                soon().untilAsserted(() -> assertThat(files.resolve("login")).as(render::output).hasContent(password));
            }
            JavaProcess run = bed.startCommand("run", url, token, "--namespace=shop", "--application=ledger",
                    "--env=SPRING_DATASOURCE_*",
                    "--", "sh", "-c", "printenv SPRING_DATASOURCE_PASSWORD > " + files.resolve("variable"));
            assertThat(run.awaitExit()).as(run::output).isZero();
            assertThat(files.resolve("variable")).hasContent(password);

            Files.delete(files.resolve("login"));
            bed.cluster.members().forEach(RosterProcess::pause);
            try (JavaProcess render = bed.startCommand("render", rules.toString(), url, token, "--namespace=shop")) {
                soon().untilAsserted(() -> assertThat(files.resolve("login")).as(render::output).hasContent(password));
            } finally {
                bed.cluster.members().forEach(RosterProcess::resume);
            }
        }
    }

    @Test
    void aFailingStoreStopsNothingAndItsCauseIsNamed() throws Throwable {
        try (Application ledger = bed.startLedger(); ConsoleVisitor console = bed.signIn()) {
            Executable restore = () -> bed.setInVault("ann", password);
            bed.vault.seal();
            outlast(Cause.SEALED, "Vault is sealed", ledger, console, bed.vault::unseal);
            bed.bind("vault", "vault_kv", "PT1S", Map.of("explicit_max_ttl", "10s"));
            outlast(Cause.UNAUTHENTICATED, "may have expired", ledger, console,
                    () -> bed.bind("vault", "vault_kv", "PT1S", Map.of()));
            bed.vault.delete("secret/data/shop/db");
            outlast(Cause.NOT_FOUND, "does not exist", ledger, console, restore);
            bed.vault.freeze();
            outlast(Cause.TIMEOUT, "too slowly", ledger, console, bed.vault::thaw);
            bed.vault.put("shop/db",
                    Map.of("username", "x".repeat(600_000), "password", bed.newPassword() + "x".repeat(600_000)));
            outlast(Cause.TOO_LARGE, "too large", ledger, console, restore);

            password = bed.rotateTo("bob");
            awaitPassword(ledger);
            assertNoneFailed(ledger);
        }
        soon().untilAsserted(() -> assertThat(bed.written.resolve("notifications")).content().contains("secret.failing",
                "secret.recovered"));
    }

    private void outlast(Cause cause, String words, Application running, ConsoleVisitor console, Executable repair)
            throws Throwable {
        String metric = "roster_config_references_failing\\{.*cause=\"" + cause.name().toLowerCase(Locale.ROOT)
                + "\".*} [1-9].*";
        try {
            soon().untilAsserted(
                    () -> assertThat(failing()).extracting(one -> one.failure().cause()).containsOnly(cause));
            soon().until(() -> bed.metrics().lines().anyMatch(line -> line.matches(metric)));
            try (Application fresh = bed.startLedger()) {
                awaitQueries(fresh);
                assertNoneFailed(fresh);
            }
            awaitQueries(running);
            assertThat(console.open("/console").body()).contains(words);
        } finally {
            repair.execute();
        }
        soon().until(this::failing, List::isEmpty);
        soon().until(() -> bed.metrics().lines().noneMatch(line -> line.matches(metric)));
        soon().untilAsserted(() -> assertThat(console.open("/console").body()).doesNotContain(words));
    }

    /** Searches for the values of all other tests too. Finding the reference shows that a place is not compressed. */
    @Test
    @Order(Integer.MAX_VALUE)
    void noValueIsWrittenAnywhere() throws Exception {
        bed.awaitDelivered(bed.rotateTo("bob"));
        soon().untilAsserted(
                () -> assertThat(bed.written.resolve("notifications")).content()
                        .containsPattern("secret\\.rotated.*/console/ns/[\\w-]+/configs/"));
        assertThat(bed.download("audit", ApiCall.get("/audit").query("limit", 1000))).content()
                .contains("config.rotate-reference");
        assertThat(bed.download("backup", ApiCall.get("/cluster/backup"))).content(ISO_8859_1).contains(KV);
        bed.download("manifests", ApiCall.get("/manifests"));
        try (ZipInputStream zip = new ZipInputStream(
                Files.newInputStream(bed.download("export.zip", ApiCall.get(SHOP + "/config-export"))));
                OutputStream out = Files.newOutputStream(bed.written.resolve("export"))) {
            while (zip.getNextEntry() != null) {
                zip.transferTo(out);
            }
        }
        assertThat(bed.written.resolve("export")).content().contains(KV);
        Files.writeString(bed.written.resolve("metrics"), bed.metrics());
        PlantedSecrets reference = new PlantedSecrets(directory);
        reference.plant("the reference", KV);

        bed.cluster.members().forEach(RosterProcess::kill);
        for (RosterProcess member : bed.cluster.members()) {
            Files.copy(member.logFile(), bed.written.resolve(bed.cluster.id(member) + ".log"));
            assertThat(reference.findIn(member.dataDirectory())).isNotEmpty();
            assertThat(bed.secrets.findIn(member.dataDirectory())).isEmpty();
        }
        assertThat(bed.secrets.findIn(bed.written)).isEmpty();
    }

    private record StaticLogin(String password, Instant since) {}

    private StaticLogin staticLogin() {
        JsonNode login = bed.vault.get("database/static-creds/ledger").required("data");
        Instant since = OffsetDateTime.parse(login.required("last_vault_rotation").asString()).toInstant();
        return new StaticLogin(bed.secrets.plant("the password of " + since, login.required("password").asString()),
                since);
    }

    /** On a slow machine Vault may have rotated again by then. */
    private void awaitStaticLogin(Application ledger) {
        password = soon().until(() -> ledger.get("/password"), inUse -> inUse.equals(staticLogin().password()));
    }

    private List<String> staticSessions() throws Exception {
        return bed.database.sql("select pid from pg_stat_activity where usename = 'cat'");
    }

    private static void rotateEvery(String period) {
        bed.vault.post("database/static-roles/ledger",
                Map.of("db_name", "shop", "username", "cat", "rotation_period", period));
    }

    private static void killLeaderHalfway(int round) {
        if (round == ROTATIONS / 2) {
            bed.cluster.awaitLeader().kill();
        }
    }

    private List<ReferenceStatus> failing() {
        return bed.api().list(ApiCall.get(SHOP + "/secret-references").query("failing", true), ReferenceStatus.class)
                .items();
    }

    private static ItemClients clients() {
        return bed.api().ask(ApiCall.get(SHOP + "/configs/ledger/clients"), ItemClients.class);
    }

    private static void awaitClient(Application ledger, ClientState state, boolean olderSecrets) {
        soon().untilAsserted(() -> assertThat(clients().named()).filteredOn(one -> ledger.id().equals(one.instance()))
                .singleElement().extracting(ItemClient::state, ItemClient::olderSecrets)
                .containsExactly(state, olderSecrets));
    }

    private static void awaitGroup(ConsoleVisitor console, Application ledger, String group) {
        soon().untilAsserted(() -> assertThat(console.open("/console/ns/shop/apps/ledger").body().split("<li", -1))
                .anyMatch(row -> row.contains(group) && row.contains(ledger.id())));
    }

    private void awaitPassword(Application ledger) {
        soon().untilAsserted(() -> assertThat(ledger.get("/password")).isEqualTo(password));
    }

    private static void awaitQueries(Application ledger) throws Exception {
        long before = Long.parseLong(ledger.get("/succeeded"));
        soon().until(() -> Long.parseLong(ledger.get("/succeeded")) >= before + 100);
    }

    private static void assertNoneFailed(Application ledger) throws Exception {
        assertThat(ledger.get("/finish")).as(ledger::output).endsWith(" succeeded, 0 failed");
    }
}
