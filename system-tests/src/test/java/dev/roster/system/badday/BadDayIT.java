package dev.roster.system.badday;

import static dev.roster.system.badday.Shop.PATIENCE;
import static dev.roster.system.badday.Shop.SOON;
import static org.assertj.core.api.Assertions.assertThat;

import dev.roster.api.config.ConfigItem;
import dev.roster.api.config.PublishRequest;
import dev.roster.api.overview.GlobalOverview;
import dev.roster.client.ApiCall;
import dev.roster.system.MemberFaults;
import dev.roster.system.chart.ChartSettings;
import dev.roster.system.starter.Application;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.springframework.util.FileSystemUtils;

/**
 * One incident after another hits the same {@link Shop}, and the operator does only what the manual says. No acknowledged write
 * is lost before the restore, and no overview says that all is well while requests keep failing. It prints the figures of each
 * step. The steps build on each other, so run the whole class.
 */
@Tag("long")
@Isolated
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class BadDayIT {
    private static final String HOME = "/console";
    private static final String INVENTORY = "/console/ns/default/apps/inventory";
    private static final List<String> ROWS = new ArrayList<>(List.of(Incident.HEADER));

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    private static Path directory;
    @TempDir
    private static Path databaseDirectory;

    private static Shop shop;
    private static RosterCluster cluster;
    private static Set<String> backedUp = Set.of();
    private static Set<String> givenUp = Set.of();

    private Incident incident;
    private RosterProcess follower;

    @BeforeAll
    static void open() throws Exception {
        System.out.println("After a failure, the logs stay in " + directory);
        shop = new Shop(directory);
        shop.open(databaseDirectory);
        cluster = shop.cluster;
    }

    @AfterAll
    static void close() {
        ROWS.forEach(System.out::println);
        shop.close();
    }

    @BeforeEach
    void begin() {
        incident = new Incident(shop);
        follower = cluster.followers().getFirst();
    }

    @AfterEach
    void nothingIsLostOrConcealed(TestInfo step) {
        ROWS.add(incident.row(step.getDisplayName()));
        Set<String> expected = new HashSet<>(shop.journal.acknowledged());
        expected.removeAll(givenUp);
        System.out.printf("%s%n%d writes and %d overviews to check%n", ROWS.getLast(), expected.size(),
                incident.overviews().size());
        shop.assertEveryMemberHas(expected);
        assertThat(incident.overviews()).filteredOn(OverviewWatch.Reading::saysAllIsWell).isEmpty();
        // Otherwise the next step would find this one's finding.
        SOON.untilAsserted(
                () -> assertThat(cluster.client().api().ask(ApiCall.get("/overview"), GlobalOverview.class).findings())
                        .allMatch(finding -> finding.rollback() != null));
    }

    /** Follows {@code operating/upgrade.md}. */
    @Test
    @Order(1)
    void upgrade() throws Exception {
        shop.run("backup", "morning.backup");
        shop.supervisor.install(ChartSettings::upgrade, 0);

        incident.begins();
        shop.run("cluster", "upgrade", "--restart=" + shop.supervisor.restartCommand(),
                "--members=" + cluster.members().stream()
                        .map(member -> cluster.id(member) + "=" + member.address()).collect(Collectors.joining(",")));
        shop.supervisor.awaitCalm();
        incident.recovered();

        shop.signIn();
        shop.run("backup", "upgraded.backup");
        shop.run("cluster", "finalize");
        SOON.untilAsserted(() -> assertThat(cluster.client().cluster().status().finalized()).isTrue());
        assertNoRequestFailed();
    }

    /** Follows "End an outage" in {@code guides/console.md}, with the command of {@code guides/undo.md}. */
    @Test
    @Order(2)
    void badValue() {
        long version = publishBadValue();
        try {
            awaitLastingOutage();
        } finally {
            incident.operatorActs();
            shop.run("change", "revert", "inventory@" + version);
        }
        incident.awaitLastFailure();
    }

    /** Follows {@code guides/canary.md}. The bad version is the same code, with a file that names a missing table. */
    @Test
    @Order(3)
    void badVersion() throws Exception {
        shop.run("rollout", "start", "inventory", "--version=2.0", "--baseline=1.0", "--steps=5,25,50");
        try (Application next = shop.newInventory().withFile("application.properties", "inventory.table=missing")) {
            shop.start(next, "2.0");

            incident.begins();
            incident.awaitNamed(follower, HOME, "The canary of version 2.0 was rolled back automatically");
            incident.awaitLastFailure();
            assertThat(incident.failures()).isNotEmpty();
            next.stop();
        }
    }

    /** Follows {@code guides/secret-stores.md}, with two accounts. The backup for the restore still has the old login. */
    @Test
    @Order(4)
    void passwordRotation() throws Exception {
        moveLoginToVault();
        backedUp = shop.journal.acknowledged();
        shop.run("backup", "noon.backup");
        shop.database.sql("alter user bob password 'first-of-bob'");

        incident.begins();
        shop.vault.put("inventory/db", Map.of("username", "bob", "password", "first-of-bob"));
        shop.run("secrets", "refresh", "vault");
        incident.awaitNamed(follower, INVENTORY, "was rotated|got a rotated secret");
        awaitNewLogin();
        incident.recovered();

        shop.database.sql("alter user ann password null");
        assertNoRequestFailed();
    }

    /** Follows "Crash detection" in {@code guides/health-checks.md}: requests recover before the instance is restarted. */
    @Test
    @Order(5)
    void crashedInstance() throws Exception {
        Application instance = shop.inventories.getFirst();

        incident.begins();
        instance.close();
        try {
            incident.awaitNamed(follower, HOME, "1 of 2 instances is down.*roster-connection");
            incident.awaitLastFailure();
        } finally {
            shop.start(instance, "1.0");
        }
        shop.load.awaitAnswersBy(instance.port(), PATIENCE);
    }

    /** Follows "A stalled member" in {@code operating/cluster.md}. {@link MemberFaults#delaySyncs} stands in for the disk. */
    @Test
    @Order(6)
    void hungDiskOfTheLeader() throws Exception {
        RosterProcess leader = cluster.awaitLeader();

        incident.begins();
        try (var _ = MemberFaults.delaySyncs(leader, "600s")) {
            incident.awaitNamed(follower, HOME, "1 member is stalled.*" + cluster.id(leader) + " Stalled");
            assertThat(shop.page(follower, "/console/cluster")).contains(cluster.id(leader) + " is stalled",
                    "Check its disk");
            assertChangesArrive(12);
            // The disk hangs for longer than an instance's TTL.
            SOON.during(Duration.ofSeconds(30)).failFast(() -> assertThat(incident.failures()).isEmpty())
                    .until(() -> true);
            incident.operatorActs();
        }
        leader.stop();
        leader.restart();
        incident.recovered();
        assertNoRequestFailed();
    }

    /** Follows "Rebuild a member that lost its disk" in {@code operating/disaster-recovery.md}. It hits the new leader. */
    @Test
    @Order(7)
    void lostVolume() throws Exception {
        RosterProcess leader = cluster.awaitLeader();

        incident.begins();
        leader.kill();
        assertThat(FileSystemUtils.deleteRecursively(leader.dataDirectory())).isTrue();
        try {
            incident.awaitNamed(follower, HOME, cluster.id(leader) + " Unreachable");
        } finally {
            incident.operatorActs();
            leader.restart();
        }
        incident.recovered();
        assertNoRequestFailed();
    }

    /** Follows "Restore a running cluster" in {@code operating/backup.md}, after a script has deleted keys and published a bad value. */
    @Test
    @Order(8)
    void restore() throws Exception {
        shop.assertEveryMemberHas(shop.journal.acknowledged());
        cluster.client().keys().deleteAll(Journal.PREFIX);
        publishBadValue();
        awaitLastingOutage();

        incident.operatorActs();
        assertThat(upload(ApiCall.post("/cluster/backup/inspection")).get("hasCaller")).isEqualTo(true);
        upload(ApiCall.post("/cluster/restore").query("confirm", "replace-everything"));
        // The write that is under way may be acknowledged and lost.
        int written = shop.journal.acknowledged().size();
        givenUp = SOON.until(shop.journal::acknowledged, keys -> keys.size() > written).stream()
                .filter(key -> !backedUp.contains(key)).collect(Collectors.toSet());
        incident.awaitLastFailure();

        shop.signIn();
        awaitNewLogin();
        assertChangesArrive(20);
    }

    private long publishBadValue() {
        ConfigItem item = cluster.client().configs().getForEditing("inventory");
        String content = item.content().replaceFirst("box-size=\\d+", "box-size=0");
        incident.begins();
        return cluster.client().configs()
                .publish("inventory", item.version(), new PublishRequest(item.format(), content, null)).version();
    }

    /** The operator is slow, so that every overview of every member is read several times during the outage. */
    private void awaitLastingOutage() {
        incident.awaitNamed(follower, HOME, "after inventory.box-size changed from \\d+ to 0");
        SOON.until(() -> incident.overviews().size() >= 36);
    }

    private static void moveLoginToVault() {
        shop.vault.put("inventory/db", Map.of("username", "ann", "password", "first-of-ann"));
        cluster.client().api().tell(ApiCall.put("/namespaces/default/secret-stores/vault").body(Map.of(
                "connection", Map.of("type", "vault_kv", "address", shop.vault.uri().toString(), "auth", "token"),
                "credential", shop.vault.token(shop.vault.readPolicy("shop", "secret/data/inventory/*"), Map.of()),
                "access", List.of(Map.of("items", List.of("inventory"), "paths", List.of("inventory/*"))))));
        shop.run("config", "set", "inventory", "spring.datasource.username={vault}inventory/db#username",
                "spring.datasource.password={vault}inventory/db#password", "--wait", "--min-clients=2", "--timeout=2m");
    }

    private void awaitNewLogin() {
        SOON.untilAsserted(() -> assertThat(shop.page(follower, INVENTORY)).contains("Current value (2)"));
        SOON.untilAsserted(() -> assertThat(
                shop.database.sql("select distinct usename from pg_stat_activity where usename in ('ann', 'bob')"))
                .containsExactly("bob"));
    }

    private static void assertChangesArrive(int boxSize) {
        shop.run("config", "set", "inventory", "inventory.box-size=" + boxSize, "--wait", "--min-clients=2",
                "--timeout=2m");
        assertThat(shop.inventories).allSatisfy(
                instance -> assertThat(instance.get("/stock/book")).contains("\"available\":" + 120 / boxSize));
    }

    private static Map<?, ?> upload(ApiCall call) throws IOException {
        return cluster.client().api().ask(
                call.body(Files.readAllBytes(directory.resolve("noon.backup"))).once().patient(PATIENCE), Map.class);
    }

    private void assertNoRequestFailed() {
        incident.awaitCalm();
        assertThat(incident.failures()).isEmpty();
    }
}
