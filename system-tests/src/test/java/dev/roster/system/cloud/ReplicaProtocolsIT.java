package dev.roster.system.cloud;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.api.security.Role;
import dev.roster.api.security.TokenRequest;
import dev.roster.system.JavaProcess;
import dev.roster.system.Tools;
import dev.roster.system.cloud.Application.Clients;
import dev.roster.system.cloud.Members.Edge;
import dev.roster.system.zookeeper.HeldSessions;
import dev.roster.test.FreePorts;
import dev.roster.test.RosterCluster;
import dev.roster.test.RosterProcess;
import dev.roster.test.RosterProcessBuilder;
import io.etcd.jetcd.ByteSequence;
import io.etcd.jetcd.Client;
import io.etcd.jetcd.options.WatchOption;
import java.io.IOException;
import java.net.InetAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.json.JsonMapper;

/**
 * The real clients of other systems read, write and watch through a read replica of one voter. The two members reach each
 * other through proxies, which the last test closes.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(600)
@Tag("long")
class ReplicaProtocolsIT {

    private static final Duration PATIENCE = Duration.ofSeconds(60);
    private static final String BEHIND_PROXY = "127.0.0.2";

    @TempDir
    static Path directory;

    private final List<AutoCloseable> running = new ArrayList<>();
    private final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    private final int voterEtcd = FreePorts.next();
    private final int replicaEtcd = FreePorts.next();
    private ProtocolPorts voterPorts;
    private ProtocolPorts ports;
    private RosterCluster cluster;
    private RosterProcess replica;
    private List<Balancer> proxies;
    private Members members;

    @BeforeAll
    void start() throws IOException {
        running.add(http::shutdownNow);
        // Without Apollo, whose clients would discover the voter.
        cluster = keep(RosterCluster.start(1, voter -> voterPorts = configure(
                voter.property("roster.cluster.joins-by-itself", "true"), "etcd,consul,zookeeper", voterEtcd)));
        RosterProcessBuilder builder = RosterProcess.builder().property("roster.cluster.member", "r")
                .property("roster.cluster.replica", "true");
        ports = configure(builder, "etcd,consul,zookeeper,eureka,config,dns,apollo,nacos", replicaEtcd);
        replica = keep(builder.build());
        builder.property("roster.cluster.members",
                "m1=127.0.0.1:%d,r=127.0.0.1:%d".formatted(cluster.member("m1").clusterPort(), replica.clusterPort()));
        connectMembers();
        members = keep(new Members(cluster, replica.start().awaitReady(), ports));
    }

    private static ProtocolPorts configure(RosterProcessBuilder member, String protocols, int etcd) {
        ProtocolPorts ports = ProtocolPorts.enable(member);
        member.startTimeout(AllClientsIT.PATIENCE).property("roster.protocol.enabled", protocols)
                .property("roster.protocol.etcd.port", Integer.toString(etcd))
                .property("roster.protocol.anonymous-role", "editor")
                .property("roster.protocol.apollo.environment", "PRO")
                .property("roster.check.allowed-addresses", "127.0.0.1/32")
                .property("roster.cluster.bind-address", BEHIND_PROXY);
        return ports;
    }

    private void connectMembers() throws IOException {
        proxies = new ArrayList<>();
        for (int port : List.of(cluster.member("m1").clusterPort(), replica.clusterPort())) {
            proxies.add(keep(new Balancer(port, InetAddress.ofLiteral(BEHIND_PROXY), List.of(port))));
        }
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable one : running.reversed()) {
            one.close();
        }
    }

    @Test
    void eurekaConfigServerConsulAndDns() throws Exception {
        Balancer consulPort = keep(new Balancer(members.ports(Edge.CONSUL)));
        setGreetings("first");
        try (SpringProcess netflix = new Application(Clients.NETFLIX, "4.2").start(directory, members, consulPort,
                true);
                SpringProcess consul = new Application(Clients.CONSUL, "4.2").start(directory, members, consulPort,
                        true)) {
            netflix.awaitReady();
            consul.awaitReady();
            eventually(() -> {
                assertThat(send(netflix.address(), "GET", "/call/consul42")).isEqualTo("first Bonn");
                assertThat(send(consul.address(), "GET", "/call/netflix42")).isEqualTo("first Köln");
            });
            for (String transport : List.of("+notcp", "+tcp")) {
                assertThat(dig("netflix42.service.consul SRV +short " + transport))
                        .contains(" " + netflix.address().getPort() + " ");
            }

            setGreetings("second");
            eventually(() -> assertThat(send(consul.address(), "GET", "/greeting")).isEqualTo("second Bonn"));
            consul.stop();
            eventually(() -> {
                assertThat(send(netflix.address(), "GET", "/instances/consul42")).isEqualTo("0");
                assertThat(dig("consul42.service.consul")).contains("NXDOMAIN");
            });
            send(netflix.address(), "POST", "/actuator/refresh");
            assertThat(send(netflix.address(), "GET", "/greeting")).isEqualTo("second Köln");
        }
    }

    private void setGreetings(String text) throws InterruptedException {
        members.publish("netflix42", "greeting.town=Köln\ngreeting.text=" + text);
        members.put("config/consul42/greeting/town", "Bonn");
        members.put("config/consul42/greeting/text", text);
    }

    @Test
    void nacos(@TempDir Path home) throws IOException {
        try (NacosUsers users = new NacosUsers(members)) {
            users.start(home, "1.4", "3.2");
            users.assertAllCallsWork();
            users.assertInstancesGoWithThem();
        }
    }

    @Test
    void zooKeeper() throws Exception {
        try (HeldSessions sessions = new HeldSessions(cluster, List.of(ports.zookeeper(), ports.zookeeper()))) {
            sessions.assertSurvived();
        }
    }

    @Test
    void apollo(@TempDir Path home) throws IOException {
        String token = cluster.client().security().issueToken(new TokenRequest("apollo", Role.EDITOR, null)).secret();
        try (JavaProcess pipeline = JavaProcess.start(Runtime.version().feature(), home,
                List.of("-Dapp.id=SOLAR", "-Dapollo.cluster=East", "-Dapollo.meta=" + url(ports.apollo()),
                        "-Dapollo.cache-dir=" + home, "-Dapollo.connectTimeout=60000", "-Dapollo.readTimeout=60000",
                        "-Dtoken=" + token, "-cp", ApolloIT.compile(home, "Pipeline"), "Pipeline"))) {
            ApolloIT.awaitOutput(pipeline, "client starts: hello", "client after release: salut",
                    "client after rollback: hello");
        }
    }

    @Test
    void etcd() throws Exception {
        Callable<String> watched = watchWithEtcdctl(replicaEtcd, "color");
        String lease = etcdctl(replicaEtcd, "lease grant 600").split(" ", -1)[1];
        etcdctl(replicaEtcd, "put color red --lease=" + lease);
        assertThat(etcdctl(voterEtcd, "get color")).contains("red");
        assertThat(etcdctl(replicaEtcd, "lease keep-alive --once " + lease)).contains("TTL(600)");
        etcdctl(replicaEtcd, "lease revoke " + lease);
        etcdctl(voterEtcd, "put color blue");
        assertThat(etcdctl(replicaEtcd, "get color")).contains("blue");
        assertThat(etcdctl(replicaEtcd, "lock door echo inside")).contains("inside");
        eventually(() -> assertThat(watched.call()).containsSubsequence("red", "DELETE", "blue"));

        assertThat(send(url(replicaEtcd), "PUT", "/v2/keys/color?value=green")).contains("green");
        assertThat(send(url(replicaEtcd), "GET", "/v2/keys/color?quorum=true")).contains("green");
    }

    /** Each load balancer leads its first connection to the replica, and the next to the voter. */
    @Test
    @Order(Integer.MAX_VALUE)
    void clientsLeaveAReplicaThatIsCutOff(@TempDir Path home) throws Exception {
        // Not etcdctl, which asks to fail at a member without a leader.
        List<String> jetcd = watchWithJetcd(keep(new Balancer(List.of(replicaEtcd, voterEtcd))).port(), "news");
        URI consul = url(keep(new Balancer(List.of(ports.consul(), voterPorts.consul()))).port());
        etcdctl(voterEtcd, "put news before");
        members.put("news", "before");
        eventually(() -> assertThat(jetcd).contains("before"));
        try (HeldSessions sessions = new HeldSessions(cluster, List.of(ports.zookeeper(), voterPorts.zookeeper()));
                NacosUsers nacos = new NacosUsers(members)) {
            // Another line than above, since the program names its services after it.
            nacos.start(home, "2.5");
            nacos.assertAllCallsWork();
            assertThat(send(consul, "GET", "/v1/kv/news?stale&raw")).isEqualTo("before");
            assertThat(streamsAtReplica()).isGreaterThanOrEqualTo(3);

            for (Balancer proxy : proxies) {
                proxy.close();
            }
            etcdctl(voterEtcd, "put news after");
            assertThat(send(url(voterPorts.consul()), "DELETE", "/v1/kv/news")).contains("true");
            eventually(() -> {
                String polled = send(consul, "GET", "/v1/kv/news?stale&raw");
                assertThat(jetcd).containsExactly("before", "after");
                assertThat(polled).isEmpty();
                assertThat(streamsAtReplica()).isZero();
            });
            sessions.assertSurvived();
            assertThat(send(url(ports.consul()), "GET", "/v1/kv/news?stale&raw")).isEqualTo("before");
            assertThat(send(url(ports.consul()), "GET", "/v1/kv/news?stale&raw&index=1")).doesNotContain("before");

            connectMembers();
            replica.awaitReady();
            assertThat(etcdctl(replicaEtcd, "get news")).contains("after");
            nacos.assertAllCallsWork();
        }
    }

    private int streamsAtReplica() throws Exception {
        return JsonMapper.shared().readTree(send(replica.address(), "GET", "/actuator/metrics/roster.protocol.streams"))
                .requiredAt("/measurements/0/value").asInt();
    }

    private long nextRevision() throws Exception {
        return JsonMapper.shared().readTree(etcdctl(voterEtcd, "get none -w json")).at("/header/revision").asLong() + 1;
    }

    private List<String> watchWithJetcd(int port, String key) throws Exception {
        List<String> values = new CopyOnWriteArrayList<>();
        keep(Client.builder().endpoints(url(port)).build()).getWatchClient().watch(ByteSequence.from(key, UTF_8),
                WatchOption.builder().withRevision(nextRevision()).build(), response -> response.getEvents()
                        .forEach(event -> values.add(event.getKeyValue().getValue().toString(UTF_8))));
        return values;
    }

    private Callable<String> watchWithEtcdctl(int port, String key) throws Exception {
        Path output = directory.resolve(key + ".log");
        Process watch = command("etcdctl", "--endpoints=%s watch %s --rev=%d".formatted(url(port), key, nextRevision()))
                .redirectErrorStream(true).redirectOutput(output.toFile()).start();
        running.add(watch::destroyForcibly);
        return () -> Files.readString(output);
    }

    private static String etcdctl(int port, String arguments) throws Exception {
        return run("etcdctl", "--dial-timeout=60s --command-timeout=60s --endpoints=" + url(port) + " " + arguments);
    }

    private String dig(String arguments) throws Exception {
        return run("dig", "@127.0.0.1 -p " + ports.dns() + " +time=30 " + arguments);
    }

    private static String run(String tool, String arguments) throws Exception {
        Process process = command(tool, arguments).start();
        String output = process.inputReader().readAllAsString();
        assertThat(process.waitFor()).as(output + process.errorReader().readAllAsString()).isZero();
        return output;
    }

    private static ProcessBuilder command(String tool, String arguments) {
        ProcessBuilder builder = new ProcessBuilder(
                Stream.concat(Stream.of(Tools.require(tool).toString()), Stream.of(arguments.split(" "))).toList());
        builder.environment().keySet().removeIf(name -> name.startsWith("ETCD"));
        return builder;
    }

    private String send(URI server, String method, String path) throws Exception {
        return http.send(HttpRequest.newBuilder(server.resolve(path)).timeout(PATIENCE)
                .header("Authorization", "Bearer " + cluster.token()).header("Content-Type", "application/json")
                .method(method, BodyPublishers.noBody()).build(), BodyHandlers.ofString()).body();
    }

    private static URI url(int port) {
        return URI.create("http://127.0.0.1:" + port);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(PATIENCE).pollInterval(Duration.ofMillis(300)).dontCatchUncaughtExceptions()
                .untilAsserted(assertion);
    }

    private <T extends AutoCloseable> T keep(T resource) {
        running.add(resource);
        return resource;
    }
}
