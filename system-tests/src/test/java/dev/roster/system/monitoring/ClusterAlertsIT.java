package dev.roster.system.monitoring;

import static dev.roster.system.monitoring.Calls.DEFAULT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import dev.roster.api.security.Role;
import dev.roster.server.trust.MasterKeys;
import dev.roster.system.Tools;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.UUID;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer.OrderAnnotation;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;

/**
 * One cluster under Prometheus: first it is well and has load, and no rule may fire even without its hold time; then one thing after
 * another goes wrong, with hold times divided by {@link Rules#FASTER}. Each alert that fires is printed. With
 * {@code -Droster.alerts.long=true} the load is five times as long, and the causes are added that take long.
 */
@Isolated("a scrape that is late for want of a processor is an alert")
@TestMethodOrder(OrderAnnotation.class)
@Tag("long")
class ClusterAlertsIT {
    private static final boolean LONG = Boolean.getBoolean(Provokes.LONG);
    private static final Pattern LABEL = Pattern.compile("\\{\\{(\\w+)}}");
    private static final Pattern LABEL_VALUES = Pattern.compile("label_values\\((.+), (\\w+)\\)");

    @TempDir
    private static Path directory;
    private static final List<AutoCloseable> OPEN = new ArrayList<>();
    private static Neighbours neighbours;
    private static WatchedCluster cluster;
    private static RosterProcess first;
    private static RosterProcess second;
    private static RosterProcess third;
    private static Calls admin;
    private static Calls program;
    private static Prometheus prometheus;

    private final Dashboard dashboard = new Dashboard();

    @BeforeAll
    static void start() throws Exception {
        Tools.require("prometheus");
        neighbours = opened(new Neighbours(directory));
        cluster = opened(new WatchedCluster(directory, neighbours));
        neighbours.openTheLink();
        first = cluster.members().get(0);
        second = cluster.members().get(1);
        third = cluster.members().get(2);
        admin = opened(new Calls(cluster.token(Role.ADMIN, Duration.ofDays(90))));
        program = opened(new Calls(cluster.token(Role.EDITOR, WatchedCluster.VALID)));
        cluster.leadByFirst(admin);
        prometheus = opened(
                new Prometheus(directory.resolve("prometheus"), cluster.token(Role.READER, Duration.ofDays(90)),
                        cluster.members()));
    }

    private static <T extends AutoCloseable> T opened(T thing) {
        OPEN.add(thing);
        return thing;
    }

    @AfterEach
    void keptItsWord(TestInfo test) {
        prometheus.assertSawWhatIsClaimedBy(test);
    }

    @AfterAll
    static void end() throws Exception {
        for (AutoCloseable thing : OPEN.reversed()) {
            thing.close();
        }
    }

    @Test
    @Order(1)
    void noAlertFiresUnderLoad() throws Exception {
        await("the link to west, and a backup").atMost(Prometheus.PATIENCE).until(() -> !prometheus.now(
                "max(roster_federation_silent_seconds) < 5 and max(roster_federation_lag_seconds) >= 0 and max(roster_backup_kept) > 0")
                .isEmpty());
        prometheus.evaluate(Rules.withoutHoldTimes());
        try {
            program.expect(200, cluster.consul(), "GET", "/v1/catalog/services", "");
            askForReview("heard");
            long requests = new Traffic(program, cluster.members().stream().map(RosterProcess::address).toList())
                    .run(LONG ? 150 : 30);

            prometheus.awaitEvaluation();

            assertThat(prometheus.ever("ALERTS")).as(cluster::logTails).isEmpty();
            for (String panel : List.of("Alerts", "Members down", "Leader", "Requests that fail",
                    "Instances held back")) {
                assertThat(shownBy(panel)).as(panel).isZero();
            }
            System.out.printf("silent: %d rules without hold times, over %d requests and %s series%n",
                    Rules.names().size(),
                    requests, prometheus.now("count({job=\"roster\"})").getFirst().at("/value/1").asString());
        } finally {
            prometheus.evaluate(Rules.faster());
        }
    }

    private double shownBy(String panel) {
        return Double.parseDouble(prometheus.now(dashboard.query(panel)).getFirst().at("/value/1").asString());
    }

    @Test
    @Order(2)
    @Provokes({"RosterInstancesHeldBack", "RosterServiceProtected", "RosterPublicationFailed", "RosterGitFailing",
            "RosterOverloaded", "RosterDiskFills", "RosterBackupDamaged", "RosterBackupFailed",
            "RosterNotificationsFail", "RosterNotificationsDropped", "RosterSecretStoreFailing"})
    void troublesThatMembersLiveThrough() {
        neighbours.killTheDataCenter();
        neighbours.breakTheWebServer();
        Calls.sideBySide(
                List.of(this::spoilTheStorage, this::notifyInVain, this::silenceACrowd, this::failTheChecksOfAService,
                        this::overtakeAScheduledChange,
                        this::followABrokenRepository, this::loseASecretStore, this::sendLargeBodiesSlowly,
                        this::fillTheDisk));
        assumeTrue(cluster.hasSmallDisk(), "a file system of limited size can't be mounted here: that takes root");
    }

    private void spoilTheStorage() throws IOException {
        neighbours.damageBackups();
        prometheus.awaitFiring("RosterBackupDamaged");
        neighbours.takeAwayTheStorage();
        prometheus.awaitFiring("RosterBackupFailed", first);
    }

    private void notifyInVain() {
        askForReview("unheard");
        prometheus.awaitFiring("RosterNotificationsDropped", first);
        prometheus.awaitFiring("RosterNotificationsFail");
    }

    private void askForReview(String item) {
        admin.expect(200, first.address(), "POST", draft(item) + "/actions", "{\"action\": \"request_review\"}",
                "If-Match", "\"2\"");
    }

    /** Returns the path of a change set that is to publish the second version of a new item. */
    private String draft(String item) {
        URI member = first.address();
        admin.publish(member, item, "first");
        String set = DEFAULT + "/change-sets/" + admin
                .expect(201, member, "POST", DEFAULT + "/change-sets", "{\"title\": \"Next\"}").path("id").asString();
        admin.expect(200, member, "PUT", set + "/drafts/" + item, """
                {"action": "publish", "baseVersion": 1, "format": "text", "content": "second"}""", "If-Match", "\"1\"");
        return set;
    }

    private void silenceACrowd() {
        Prometheus.Cause register = () -> admin.expect(201, first.address(), "PUT",
                DEFAULT + "/services/crowd/instances/" + UUID.randomUUID(),
                "{\"host\": \"127.0.0.1\", \"port\": 1, \"ttl\": \"PT3S\"}");
        Calls.sideBySide(Collections.nCopies(3 * WatchedCluster.MOST_THAT_END_TOGETHER, register));
        prometheus.awaitFiring("RosterInstancesHeldBack");
    }

    private void failTheChecksOfAService() {
        String service = DEFAULT + "/services/ailing";
        admin.expect(201, first.address(), "PUT", service + "/definition", "{\"protectionThreshold\": 0.5}");
        admin.expect(201, first.address(), "PUT", service + "/instances/a", """
                {"host": "127.0.0.1", "port": 1, "ttl": "PT1H", "checks": [{"id": "self", "ttl": "PT10M"}]}""");
        admin.expect(204, first.address(), "PUT", service + "/instances/a/checks/self", "{\"status\": \"critical\"}");
        prometheus.awaitFiring("RosterServiceProtected");
    }

    private void overtakeAScheduledChange() {
        URI member = first.address();
        admin.expect(200, member, "POST", draft("planned") + "/actions",
                "{\"action\": \"schedule\", \"publishAt\": \"" + Instant.now().plusSeconds(6) + "\"}", "If-Match",
                "\"2\"");
        admin.expect(200, member, "PUT", DEFAULT + "/configs/planned",
                "{\"format\": \"text\", \"content\": \"sooner\"}", "If-Match", "\"1\"");
        // Any member may be the one that finds it due.
        prometheus.awaitFiring("RosterPublicationFailed");
    }

    private void followABrokenRepository() {
        admin.expect(200, first.address(), "PUT", "/api/v1/namespaces/from-git/git",
                "{\"url\": \"" + neighbours.repository() + "\"}");
        prometheus.awaitFiring("RosterGitFailing");
    }

    private void loseASecretStore() {
        String namespace = "/api/v1/namespaces/from-vault";
        admin.expect(200, first.address(), "PUT", namespace + "/secret-stores/vault", """
                {"connection": {"type": "vault_kv", "auth": "token", "address": "%s"}, "credential": "token",
                 "access": [{"items": ["*"], "paths": ["*"]}], "pollInterval": "PT1S"}"""
                .formatted(neighbours.url("")));
        admin.expect(201, first.address(), "PUT", namespace + "/configs/orders",
                "{\"format\": \"properties\", \"content\": \"a={vault}db#password\"}");
        neighbours.breakTheSecretStore();
        prometheus.awaitFiring("RosterSecretStoreFailing");
    }

    /** Each takes memory until it is complete, which none becomes. */
    private void sendLargeBodiesSlowly() {
        byte[] body = ("{\"content\": \"" + "x".repeat(2_000_000)).getBytes(StandardCharsets.US_ASCII);
        byte[] head = """
                PUT %s/configs/large HTTP/1.1\r
                Host: localhost\r
                Authorization: Bearer %s\r
                Content-Type: application/json\r
                Content-Length: %d\r
                \r
                """.formatted(DEFAULT, admin.token(), body.length + 1).getBytes(StandardCharsets.US_ASCII);
        List<Socket> connections = new CopyOnWriteArrayList<>();
        OPEN.add(() -> {
            for (Socket connection : connections) {
                connection.close();
            }
        });
        prometheus.awaitFiring("RosterOverloaded", second, () -> {
            for (int i = connections.isEmpty() ? 16 : 1; i > 0; i--) {
                Socket connection = new Socket(second.address().getHost(), second.address().getPort());
                connections.add(connection);
                try {
                    connection.getOutputStream().write(head);
                    connection.getOutputStream().write(body);
                } catch (IOException e) {
                    // The member has refused it and hung up.
                }
            }
        });
    }

    private void fillTheDisk() throws IOException {
        if (cluster.hasSmallDisk()) {
            Path ballast = Files.createFile(first.dataDirectory().resolveSibling("ballast"));
            while (Files.getFileStore(ballast).getUsableSpace() >= 1 << 30) {
                Files.write(ballast, new byte[8 << 20], StandardOpenOption.APPEND);
            }
            prometheus.awaitFiring("RosterDiskFills", first);
            Files.delete(ballast);
        }
    }

    @Test
    @Order(3)
    @Provokes({"RosterMemberDown", "RosterMemberUnreachable", "RosterMemberBehind"})
    void aMemberIsKilled() {
        third.kill();
        for (int i = 0; i < 1050; i++) {
            admin.expect(201, first.address(), "PUT", DEFAULT + "/keys/missed-" + i, "");
        }

        prometheus.awaitFiring("RosterMemberDown", third);
        prometheus.awaitFiring("RosterMemberUnreachable", first);
        prometheus.awaitFiring("RosterMemberBehind");
        assertThat(shownBy("Members down")).isOne();
        assertThat(shownBy("Alerts")).isPositive();
    }

    /** The secret is asked for once, and as soon as can be: mostly before Prometheus has seen the new counter at 0. */
    @Test
    @Order(4)
    @EnabledIfSystemProperty(named = Provokes.LONG, matches = "true")
    @Provokes({"RosterSecretUnreadable", "RosterMasterKeyFailing", "RosterCertificateEnds", "RosterTokenEnds"})
    void itComesBackTenDaysLaterWithAnotherMasterKey() {
        for (RosterProcess member : List.of(second, third)) {
            cluster.settingsOf(member)
                    .wrappedBy(Tools.require("faketime").toString(), "-m", "--exclude-monotonic", "-f", "+10d")
                    .environment("FAKETIME_FORCE_MONOTONIC_FIX", "0");
        }
        cluster.settingsOf(third).property("roster.secrets.master-key", MasterKeys.random(new SecureRandom()));
        third.start();
        // Without the master key it never becomes ready, but it serves whoever still asks it.
        await("its data").atMost(Duration.ofMinutes(2)).ignoreExceptionsInstanceOf(UncheckedIOException.class)
                .until(() -> program.send(third.address(), "GET", DEFAULT + "/keys/missed-0", "").statusCode() == 200);
        assertThat(third.isReady()).isFalse();
        program.expect(503, third.address(), "GET", DEFAULT + "/configs/shop-0", "");

        prometheus.awaitFiring("RosterSecretUnreadable", third);
        prometheus.awaitFiring("RosterMasterKeyFailing", third);
        prometheus.awaitFiring("RosterCertificateEnds", third);
        // Tokens go by the clock of the majority.
        second.stop();
        second.restart();
        program.expect(200, second.address(), "GET", DEFAULT + "/keys/missed-0", "");
        prometheus.awaitFiring("RosterTokenEnds");
    }

    /** The second member may write files of the log, which have 16 MiB, but none as large as a snapshot. */
    @Test
    @Order(5)
    @EnabledIfSystemProperty(named = Provokes.LONG, matches = "true")
    @Provokes({"RosterKeysRefused", "RosterStoreFills", "RosterSnapshotFails", "RosterRequestsFail"})
    void theStoreIsFilled() throws Exception {
        third.kill();
        ProcessHandle underFaketime = ProcessHandle.of(second.pid()).orElseThrow().children().findAny().orElseThrow();
        assertThat(WatchedCluster.run(Tools.require("prlimit").toString(), "--pid=" + underFaketime.pid(),
                "--fsize=" + (32 << 20))).isTrue();
        int documents = 0;
        while (admin.publish(first.address(), "large-" + documents, "x".repeat(1_000_000)) == 201) {
            documents++;
        }

        AtomicInteger more = new AtomicInteger();
        Prometheus.Cause insist = () -> {
            for (int i = 0; i < 200; i++) {
                admin.publish(first.address(), "more-" + more.incrementAndGet(), "x".repeat(20_000));
            }
        };
        prometheus.awaitFiring("RosterRequestsFail", first, insist);
        prometheus.awaitFiring("RosterKeysRefused", first);
        prometheus.awaitFiring("RosterStoreFills", first);
        prometheus.awaitFiring("RosterSnapshotFails", second);
    }

    @Test
    @Order(6)
    @EnabledIfSystemProperty(named = Provokes.LONG, matches = "true")
    @Provokes({"RosterDataCenterSilent", "RosterBackupOverdue"})
    void theOtherDataCenterAndTheStorageStayAway() {
        prometheus.awaitFiring("RosterDataCenterSilent");
        prometheus.awaitFiring("RosterBackupOverdue");
    }

    @Test
    @Order(7)
    @EnabledIfSystemProperty(named = Provokes.LONG, matches = "true")
    @Provokes({"RosterNoLeader", "RosterAuditIncomplete"})
    void theMajorityIsLost() {
        third.kill();
        first.kill();

        prometheus.awaitFiring("RosterNoLeader", second);
        // The entries of these failed writes cannot be stored, and overflow their queue. Each write waits for a leader.
        Prometheus.Cause write = () -> program.expect(503, second.address(), "PUT", "/api/v1/users/new",
                "{\"role\": \"admin\"}");
        prometheus.awaitFiring("RosterAuditIncomplete", second,
                () -> Calls.sideBySide(Collections.nCopies(450, write)));
    }

    /** After all that, no panel may have been empty, and no legend may name a label that its series lack. */
    @Test
    @Order(8)
    void eachQueryOfTheDashboardHasHadSeries() {
        assertThat(dashboard.queries()).isNotEmpty();
        dashboard.queries().forEach(query -> {
            List<JsonNode> series = prometheus.ever("(" + query.text() + ") > -Inf");
            assertThat(series).as(query.toString()).isNotEmpty();
            LABEL.matcher(query.legend()).results().forEach(label -> assertThat(series).as(query.toString())
                    .allMatch(one -> one.path("metric").has(label.group(1))));
        });
        assertThat(dashboard.variables()).isNotEmpty().allSatisfy(variable -> {
            Matcher asked = LABEL_VALUES.matcher(variable);
            assertThat(asked.matches()).as(variable).isTrue();
            assertThat(prometheus
                    .ask("label/" + asked.group(2) + "/values?match%5B%5D=" + Prometheus.encoded(asked.group(1))))
                    .as(variable).isNotEmpty();
        });
    }

    @Test
    @Order(9)
    @EnabledIfSystemProperty(named = Provokes.LONG, matches = "true")
    @Provokes("RosterNotScraped")
    void prometheusLosesItsTargets() throws IOException {
        prometheus.scrape(List.of());

        prometheus.awaitFiring("RosterNotScraped");
    }
}
