package dev.roster.system.fault;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.federation.DataCenterLink;
import dev.roster.api.federation.DataCenters;
import dev.roster.api.registry.Instance;
import dev.roster.api.registry.ServiceInstances;
import dev.roster.client.ApiCall;
import dev.roster.client.RosterClient;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ConditionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

/**
 * Two data centers follow each other's services, and east follows the configuration of west's staging, with TLS. The links between them
 * swallow everything for a while. With {@code -Droster.datacenters.long=true} there are more changes, east is killed
 * meanwhile, and in the end it starts without its settings.
 */
@Tag("long")
class DataCentersIT {
    private static final boolean LONG = Boolean.getBoolean("roster.datacenters.long");
    private static final int CHANGES = LONG ? 1000 : 60;
    private static final int ITEMS = 10;
    private static final int INSTANCES = 20;
    private static final String SERVICES = "/namespaces/default/services/";

    private final Gate line = new Gate();
    private final List<String> failovers = new CopyOnWriteArrayList<>();
    private final List<String> overtaken = new CopyOnWriteArrayList<>();
    private final Map<String, Integer> highest = new ConcurrentHashMap<>();
    private final Map<String, Integer> ports = new HashMap<>();
    private final Map<String, String> documents = new HashMap<>();
    private final Map<String, Long> versions = new HashMap<>();
    private int made;

    @Test
    void goOnWhileTheLinkIsCutAndLoseNothing(@TempDir Path folder) throws Exception {
        Process certificates = new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                Path.of("..", "bin", "lib", "MemberCertificates.java").toString(), folder.resolve("tls").toString(),
                "localhost")
                .redirectErrorStream(true).redirectOutput(folder.resolve("output").toFile()).start();
        assertThat(certificates.waitFor()).isZero();
        int toEastPort = FreePorts.next();
        int toWestPort = FreePorts.next();
        try (DataCenter east = new DataCenter(null);
                DataCenter west = new DataCenter(folder.resolve("tls/ca.crt"));
                Link toEast = relay(toEastPort, east);
                Link toWest = relay(toWestPort, west)) {
            String[] ofEast = settings(folder, "east", "west", "https://localhost:" + toWestPort,
                    "roster.federation.follows[0].ca-file=" + folder.resolve("tls/ca.crt"),
                    "roster.federation.follows[0].configs=staging:default");
            east.server.start(ofEast);
            west.server.start(settings(folder, "west", "east", "http://127.0.0.1:" + toEastPort,
                    "server.ssl.certificate=" + folder.resolve("tls/tls.crt"),
                    "server.ssl.certificate-private-key=" + folder.resolve("tls/tls.key")));
            east.awaitReady(folder.resolve("east.token"));
            west.awaitReady(folder.resolve("west.token"));
            register(east, "billing", "b1", 1);
            register(west, "billing", "b1", 2);
            awaitLinks("connected", east, west);
            RosterClient application = east.server.client();
            var _ = application.watch().service("billing", this::noteWhoServes);
            var _ = application.watch().service("stock", this::noteOrder);

            beforeTheCut(east, west);
            line.shut();
            Instant cut = Instant.now();
            duringTheCut(east, west, cut);
            if (LONG) {
                String since = followed(east).path("since").asString();
                east.server.kill();
                east.server.start(ofEast).awaitReady();
                assertThat(followed(east).path("since").asString()).isEqualTo(since);
            }
            toEast.breakConnections();
            toWest.breakConnections();
            line.open();
            afterTheCut(east, west);
            if (LONG) {
                east.server.stop();
                east.server.restart();
                soon().until(() -> stock(east).isEmpty());
            }
        }
    }

    @Test
    @EnabledIfSystemProperty(named = "roster.datacenters.long", matches = "true")
    void aNewLeaderGoesOnWhereTheOldOneWasKilled(@TempDir Path folder) throws Exception {
        try (DataCenter west = new DataCenter(null)) {
            String[] ofEast = settings(folder, "east", "west", west.server.address().toString());
            try (RosterCluster east = RosterCluster.start(3,
                    member -> Stream.of(ofEast).map(setting -> setting.split("=", 2))
                            .forEach(setting -> member.property(setting[0], setting[1])))) {
                RosterProcess leader = east.awaitLeader();
                west.server.start(
                        settings(folder, "west", "east", Stream.concat(Stream.of(leader), east.followers().stream())
                                .map(member -> member.address().toString()).collect(Collectors.joining(","))));
                Files.writeString(folder.resolve("east.token"), east.token());
                west.awaitReady(folder.resolve("west.token"));
                awaitLinks("connected", west);
                var _ = east.client().watch().service("stock", this::noteOrder);

                for (int i = 0; i < CHANGES; i++) {
                    change(west);
                    if (i == CHANGES / 2) {
                        leader.kill();
                    }
                }

                soon().untilAsserted(() -> assertThat(east.client().registry().get("stock").instances().stream()
                        .collect(Collectors.toMap(Instance::id, Instance::port))).isEqualTo(ports));
                assertThat(overtaken).isEmpty();
                awaitLinks("connected", west);
                for (RosterProcess member : east.members().stream().filter(RosterProcess::isRunning).toList()) {
                    assertThat(member.log()).doesNotContain("Taking a snapshot");
                    RosterClient asked = east.clientOf(List.of(member.address()));
                    soon().untilAsserted(() -> {
                        DataCenters links = asked.api().ask(ApiCall.get("/datacenters"), DataCenters.class);
                        assertThat(List.of(links.follows().getFirst().link(), links.followers().getFirst()))
                                .allMatch(link -> link.state() == DataCenterLink.State.CONNECTED);
                    });
                }
            }
        }
    }

    private void beforeTheCut(DataCenter east, DataCenter west) {
        List<Long> lags = new ArrayList<>();
        for (int i = 0; i < CHANGES; i++) {
            change(west);
            lags.add(Duration.parse(followed(east).path("lag").asString()).toMillis());
        }
        awaitCopies(east);
        Collections.sort(lags);
        System.out.printf("Lag before the cut, over %d changes: median %d ms, most %d ms%n", CHANGES,
                lags.get(CHANGES / 2), lags.getLast());
        awaitServedBy("east");
    }

    private void duringTheCut(DataCenter east, DataCenter west, Instant cut) {
        Map<String, Integer> known = stock(east);
        for (int i = 0; i < CHANGES; i++) {
            change(west);
        }
        register(east, "orders", "o1", 3);
        awaitLinks("broken", east, west);
        System.out.println("Cut at " + cut);
        for (DataCenter side : List.of(east, west)) {
            System.out.println(
                    side.get("/datacenters").path("name").asString() + " says of the one it follows: " + followed(side)
                            + "\n  and of its follower: " + follower(side));
            soon().until(() -> breaks(side).size() == 2);
            breaks(side).forEach(logged -> System.out.println("  log: " + logged));
            assertThat(side.metric("roster_federation_silent_seconds")).isGreaterThanOrEqualTo(4);
            assertThat(side.metric("roster_federation_lag_seconds")).isGreaterThanOrEqualTo(4);
        }
        assertThat(stock(east)).as("copies do not expire").isEqualTo(known);

        long failed = System.nanoTime();
        east.call("DELETE", SERVICES + "billing/instances/b1", "");
        awaitServedBy("west");
        System.out.printf("From the request that removed the last local instance until a stream had west's: %d ms%n",
                millisSince(failed));
    }

    private void afterTheCut(DataCenter east, DataCenter west) {
        long mended = System.nanoTime();
        awaitCopies(east);
        long instances = millisSince(mended);
        soon().untilAsserted(() -> assertThat(drafts(east)).isEqualTo(documents));
        System.out.printf("Caught up after the link was mended: instances in %d ms, change set in %d ms%n", instances,
                millisSince(mended));
        awaitLinks("connected", east, west);
        soon().until(() -> west.get(SERVICES + "orders").at("/instances/0/id").asString("").equals("east:o1"));
        assertThat(west.get(SERVICES + "stock").path("instances")).as("no echo").hasSize(ports.size());
        assertThat(east.get("/namespaces/default/configs").path("items")).as("nothing is live by itself").isEmpty();

        register(east, "billing", "b1", 1);
        awaitServedBy("east");
        System.out.println("Who served billing in east, by its stream: " + failovers);
        assertThat(failovers).filteredOn(who -> !who.equals("nobody")).containsSubsequence("east", "west", "east");
        assertThat(overtaken).as("older states after newer ones").isEmpty();

        for (String action : List.of("approve", "publish")) {
            east.call("POST", "/namespaces/default/change-sets/1/actions", "{\"action\": \"" + action + "\"}",
                    "If-Match",
                    "\"" + east.get("/namespaces/default/change-sets/1").path("number").asLong() + "\"");
        }
        documents.forEach((item,
                content) -> assertThat(east.get("/namespaces/default/configs/" + item).path("content").asString())
                        .isEqualTo(content));
        System.out.printf(
                "Made in west: %d changes, half of them during the cut, which leave %d instances and %d items. Found in east: %d"
                        + " instances and %d items as they are there; %d out of order%n",
                made, ports.size(), documents.size(), stock(east).size(),
                east.get("/namespaces/default/configs").path("items").size(), overtaken.size());
    }

    /** The port of an instance only ever rises, which shows the order. */
    private void change(DataCenter west) {
        int step = ++made;
        if (step % 3 == 0) {
            String item = "item-" + step / 3 % ITEMS;
            Long version = versions.get(item);
            documents.put(item, "step=" + step);
            west.call("PUT", "/namespaces/staging/configs/" + item,
                    "{\"format\": \"properties\", \"content\": \"step=" + step + "\"}",
                    version == null ? new String[0] : new String[]{"If-Match", "\"" + version + "\""});
            versions.merge(item, 1L, Long::sum);
            return;
        }
        String id = "s" + step % INSTANCES;
        if (step % 7 == 0 && ports.remove("west:" + id) != null) {
            west.call("DELETE", SERVICES + "stock/instances/" + id, "");
        } else {
            register(west, "stock", id, step);
            ports.put("west:" + id, step);
        }
    }

    private static void register(DataCenter where, String service, String id, int port) {
        where.call("PUT", SERVICES + service + "/instances/" + id,
                "{\"host\": \"192.0.2.1\", \"port\": " + port + ", \"ttl\": \"PT1H\"}");
    }

    private void noteWhoServes(ServiceInstances service) {
        List<String> all = service.instances().stream()
                .map(instance -> instance.metadata().getOrDefault("roster.datacenter", "east"))
                .distinct().sorted().toList();
        String who = all.isEmpty() ? "nobody" : String.join(" and ", all);
        if (failovers.isEmpty() || !failovers.getLast().equals(who)) {
            failovers.add(who);
        }
    }

    private void noteOrder(ServiceInstances service) {
        for (Instance instance : service.instances()) {
            if (highest.merge(instance.id(), instance.port(), Math::max) != instance.port()) {
                overtaken.add(instance.id() + ":" + instance.port());
            }
        }
    }

    private void awaitServedBy(String who) {
        soon().untilAsserted(() -> assertThat(failovers).last().isEqualTo(who));
    }

    private void awaitCopies(DataCenter east) {
        soon().untilAsserted(() -> assertThat(stock(east)).isEqualTo(ports));
    }

    private static void awaitLinks(String state, DataCenter... sides) {
        for (DataCenter side : sides) {
            soon().untilAsserted(() -> assertThat(List.of(followed(side), follower(side)))
                    .allMatch(link -> link.path("state").asString().equals(state)));
        }
    }

    private static Map<String, Integer> stock(DataCenter east) {
        return east.get(SERVICES + "stock").path("instances").valueStream()
                .collect(Collectors.toMap(instance -> instance.path("id").asString(),
                        instance -> instance.path("port").asInt()));
    }

    private static Map<String, String> drafts(DataCenter east) {
        return east.get("/namespaces/default/change-sets/1").path("drafts").valueStream()
                .map(draft -> draft.path("name").asString())
                .collect(Collectors.toMap(item -> item,
                        item -> east.get("/namespaces/default/change-sets/1/drafts/" + item).path("content")
                                .asString("")));
    }

    /** Links were broken before, too, while there were no tokens yet: these have been mended since. */
    private static List<String> breaks(DataCenter side) {
        return Stream.of("to", "from").flatMap(direction -> {
            List<String> lines = side.server.log().lines()
                    .filter(logged -> logged.contains("The link " + direction + " "))
                    .map(logged -> logged.substring(logged.indexOf("The link "))).toList();
            return lines.reversed().stream().takeWhile(logged -> logged.contains(" is broken since "));
        }).toList();
    }

    private static JsonNode followed(DataCenter side) {
        return side.get("/datacenters").at("/follows/0/link");
    }

    private static JsonNode follower(DataCenter side) {
        return side.get("/datacenters").at("/followers/0");
    }

    private Link relay(int port, DataCenter target) throws IOException {
        InetAddress here = InetAddress.getLoopbackAddress();
        return new Link(new InetSocketAddress(here, port),
                new InetSocketAddress(here, target.server.address().getPort()), line, line);
    }

    private static String[] settings(Path folder, String name, String other, String url, String... further)
            throws IOException {
        return Stream.concat(Stream
                .of("name=" + name, "broken-after=4s", "followers." + other + "=admin", "follows[0].name=" + other,
                        "follows[0].urls=" + url, "follows[0].services=default",
                        "follows[0].token-file=" + Files.createFile(folder.resolve(other + ".token")))
                .map("roster.federation."::concat),
                Stream.of(further)).toArray(String[]::new);
    }

    private static ConditionFactory soon() {
        return await().atMost(Duration.ofMinutes(1)).pollDelay(Duration.ZERO).pollInterval(Duration.ofMillis(20));
    }

    private static long millisSince(long nanos) {
        return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanos);
    }
}
