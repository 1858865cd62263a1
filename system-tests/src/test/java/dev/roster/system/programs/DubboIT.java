package dev.roster.system.programs;

import static dev.roster.system.programs.DubboApplications.INTERFACE;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.roster.api.registry.ServiceHealth;
import dev.roster.api.registry.ServiceReport;
import dev.roster.api.registry.ServiceSubscribers;
import dev.roster.api.registry.Subscriber;
import dev.roster.api.security.Grant;
import dev.roster.api.security.NamespaceGrants;
import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.client.ApiCall;
import dev.roster.test.FreePorts;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Apache Dubbo on the protocols of Nacos and ZooKeeper, with the rights that the migration pages list. Consumers keep calling the
 * addresses that they know, so each failure is followed by a change that they can only learn from Roster.
 */
@Isolated
@Tag("long")
class DubboIT {

    /** Separate from ZooKeeper's namespace, whose providers the consumers on Nacos would find too. */
    private static final String NACOS_NAMESPACE = "shop";
    private static final String ZOOKEEPER_NAMESPACE = "default";

    @Test
    void consumersFindProvidersThroughAKilledLeaderAndARestartOfAll(
            @TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory) throws IOException {
        String classPath = DubboApplications.compile(directory.resolve("classes"));
        List<String> zookeeperAddresses = new ArrayList<>();
        try (var roster = new ProgramCluster("nacos", member -> {
            int port = FreePorts.next();
            zookeeperAddresses.add("127.0.0.1:" + port);
            member.property("roster.protocol.enabled", "nacos,zookeeper").property("roster.protocol.zookeeper.port",
                    Integer.toString(port));
        });
                var nacos = new DubboApplications(directory.resolve("nacos"), classPath, nacosUrl(roster));
                var zookeeper = new DubboApplications(directory.resolve("zookeeper"), classPath,
                        zookeeperUrl(roster, zookeeperAddresses))) {
            List<DubboApplications> both = List.of(nacos, zookeeper);
            for (DubboApplications dubbo : both) {
                dubbo.startProvider("a", "orders");
                dubbo.startConsumers();
                dubbo.awaitProviders("a");
            }

            roster.killLeader();
            for (DubboApplications dubbo : both) {
                dubbo.startProvider("b", "orders");
            }
            both.forEach(dubbo -> dubbo.awaitProviders("a", "b"));

            roster.restartAll();
            for (DubboApplications dubbo : both) {
                dubbo.kill("b");
                // A second application has to add itself to the mapping of the interface.
                dubbo.startProvider("c", "order-archive");
            }
            both.forEach(dubbo -> dubbo.awaitProviders("a", "c"));

            assertVisible(roster, "nacos", NACOS_NAMESPACE, "providers:" + INTERFACE + ":2.0.0:");
            assertVisible(roster, "zookeeper", ZOOKEEPER_NAMESPACE, INTERFACE);
        }
    }

    /** Roster lists the interface under Dubbo's name for it, and the consumers of both discovery modes. */
    private static void assertVisible(ProgramCluster roster, String protocol, String namespace, String name) {
        var api = roster.cluster().client().api();
        await(protocol).atMost(ProgramCluster.TIMEOUT).pollInterval(Duration.ofSeconds(1)).untilAsserted(() -> {
            List<ServiceHealth> found = api.ask(ApiCall.get("/namespaces/{namespace}/service-report", namespace)
                    .query("contains", name), ServiceReport.class).services();
            assertThat(found)
                    .extracting(one -> Objects.requireNonNullElse(one.originalName(), one.name()),
                            ServiceHealth::healthy)
                    .containsExactly(tuple(name, 2));
            for (String service : List.of(found.getFirst().name(), "orders")) {
                assertThat(api
                        .ask(ApiCall.get("/namespaces/{namespace}/services/{service}/subscribers", namespace, service),
                                ServiceSubscribers.class)
                        .subscribers()).as(service).extracting(Subscriber::protocol).contains(protocol);
            }
        });
    }

    private static String nacosUrl(ProgramCluster roster) {
        String token = token(roster, NACOS_NAMESPACE, new Grant(Role.APPLICATION),
                new Grant(Role.EDITOR, Grant.Kind.ITEMS, "dubbo:metadata"));
        return "nacos://" + withBackups(roster.addresses()) + "&namespace=" + NACOS_NAMESPACE
                + "&username=dubbo&password=" + token;
    }

    private static String zookeeperUrl(ProgramCluster roster, List<String> addresses) {
        return "zookeeper://dubbo:" + token(roster, ZOOKEEPER_NAMESPACE, new Grant(Role.APPLICATION)) + "@"
                + withBackups(addresses);
    }

    private static String withBackups(List<String> addresses) {
        return addresses.getFirst() + "?backup=" + String.join(",", addresses.subList(1, addresses.size()));
    }

    private static String token(ProgramCluster roster, String namespace, Grant... grants) {
        return roster.cluster().client().security().issueToken(new TokenRequest("dubbo", null, null, null, null,
                List.of(new NamespaceGrants(namespace, List.of(grants))))).secret();
    }
}
