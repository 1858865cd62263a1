package dev.roster.system.cloud;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.roster.system.Tools;
import dev.roster.system.chart.PodNetwork;
import dev.roster.system.cloud.TestHost.Program;
import dev.roster.system.walkthrough.SampleProcess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Two hosts with an agent each, and three servers with TLS. Spring Cloud Consul, {@code consul} and {@code etcdctl} are
 * given credentials but no address. All hosts are network namespaces without a link to this machine's network.
 */
@Isolated
@Tag("long")
class AgentHostsIT {
    private static final String PASSWORD = "agent-hosts-password";

    @TempDir(cleanup = CleanupMode.ON_SUCCESS)
    Path directory;

    private final List<TestHost> hosts = new ArrayList<>();
    private final List<TestHost> servers = new ArrayList<>();
    private final Map<TestHost, Program> roster = new HashMap<>();
    private final Map<TestHost, String> classPaths = new HashMap<>();
    private PodNetwork network;
    private TestHost first;
    private TestHost second;
    private Path consul;
    private String jar;
    private String token;

    @AfterEach
    void stopAll() {
        hosts.forEach(TestHost::close);
        if (network != null) {
            network.close();
        }
    }

    @Test
    void unmodifiedClientsWorkThroughAKilledLeaderAndADeadHost() throws Exception {
        startServersAndAgents();
        consul(first, "kv put config/application/greeting.text Hello");
        consul(second, "kv put config/branch/greeting.town Bonn");
        startApplications();
        registerChecksOfLoopback();
        checkGuards();
        restartSecondAgent();

        Program services = first.start(words(consul + " watch -type=service -service=branch -passingonly=true "
                + "grep -o serfHealth | wc -l"));
        Program watch3 = first.start(etcdctl(3, "watch --prefix /fleet/"));
        Program watch2 = first.start(etcdctl(2, "watch --forever --recursive /fleet"));
        String lease = second.run(etcdctl(3, "lease grant 30")).split(" ")[1];
        Program keepAlive = second.start(etcdctl(3, "lease keep-alive " + lease)).awaitOutput("keepalived");
        second.run(etcdctl(3, "put /fleet/second alive --lease=" + lease));
        awaitChange("before", watch2, watch3);
        assertThat(first.run(etcdctl(3, "member list"))).contains("http://127.0.0.1:2379").doesNotContain("https");

        String session = json(second.curl("-XPUT", "localhost:8500/v1/session/create?token=" + token)).required("ID")
                .asString();
        consul(second, "kv put -acquire -session=" + session + " lock held");

        TestHost leader = killLeaderThatServesEtcd();

        awaitChange("after-kill", watch2, watch3);
        startServer(leader);
        long renewals = keepAlive.output().lines().count();
        eventually(() -> assertThat(keepAlive.output().lines()).as("renewals for a whole TTL")
                .hasSizeGreaterThan((int) renewals + 3));
        assertThat(first.run(etcdctl(3, "get /fleet/second --print-value-only"))).isEqualTo("alive");
        assertThat(first.curl("localhost:8080/instances/branch")).isEqualTo("2");
        assertThat(services.output().lines()).as("instances that a watch has seen").containsOnly("2");
        consul(second, "kv put config/branch/greeting.town Kiel");
        eventually(() -> assertThat(first.curl("localhost:8080/greeting")).isEqualTo("Hello Kiel"));

        awaitReady(leader);
        assertThat(first.run(etcdctl(3, "get /fleet/second --print-value-only"))).isEqualTo("alive");
        second.run(etcdctl(2, "set /fleet/second alive --ttl 20"));

        assertThat(ask("kv/lock").at("/0/Session").asString()).isEqualTo(session);

        long death = System.nanoTime();
        second.powerOff();

        eventually(() -> assertThat(passing("branch")).containsExactly(first.address()));
        System.out.println("A dead host was offered for " + Duration.ofNanos(System.nanoTime() - death));
        eventually(() -> assertThat(ask("kv/lock").required(0).hasNonNull("Session")).isFalse());
        System.out.println("Its lock was released within " + Duration.ofNanos(System.nanoTime() - death));
        eventually(() -> assertThat(passing("plain")).containsExactly(first.address()));
        assertThat(checks("health/node/" + node(second))).contains("serfHealth critical");
        eventually(() -> assertThat(first.curl("localhost:8080/instances/branch")).isEqualTo("1"));
        eventually(() -> assertThat(services.output().lines().toList()).endsWith("1"));
        watch3.awaitOutput("DELETE\n/fleet/second");
        watch2.awaitOutput("[expire] /fleet/second");

        TestHost silent = server(ask("agent/self").at("/Stats/roster/member").asString());
        silent.powerOff();

        eventually(() -> consul(first, "kv put config/branch/greeting.town Ulm"));
        eventually(() -> assertThat(first.curl("localhost:8080/greeting")).isEqualTo("Hello Ulm"));
        eventually(() -> assertThat(first.curl("localhost:8080/instances/branch")).isEqualTo("1"));
        String listed = consul(first, "catalog services");

        List<TestHost> majority = servers.stream().filter(server -> server != silent).toList();
        majority.forEach(server -> roster.get(server).kill());

        assertThat(first.curl("localhost:8080/instances/branch")).isEqualTo("1");
        assertThat(consul(first, "catalog services")).isEqualTo(listed).contains("branch");
        assertThat(first.curl("--include", "localhost:8500/v1/catalog/services?token=" + token))
                .contains("Roster-Stale: true");

        startApplication(first, "late", "--server.port=8081", "--spring.cloud.consul.config.enabled=false",
                "--spring.cloud.consul.discovery.fail-fast=true",
                "--spring.cloud.consul.discovery.heartbeat.enabled=true",
                "--greeting.text=Hello", "--greeting.town=Jena").awaitOutput(" running for ");
        majority.forEach(this::startServer);
        majority.forEach(this::awaitReady);

        eventually(() -> assertThat(passing("late")).containsExactly(first.address()));
    }

    @Test
    void etcdsClientsKeepWaitingThroughARestartOfAllMembers() throws Exception {
        startServersAndAgents();
        String direct = "--cacert=" + directory + "/tls/ca.crt --endpoints=https://" + servers.getFirst().address()
                + ":2379 ";
        List<Program> waiting = startWaiting("", direct);

        servers.forEach(server -> roster.get(server).kill());
        startServer(servers.getFirst());
        eventually(() -> first.curl("--cacert", directory + "/tls/ca.crt",
                "https://" + servers.getFirst().address() + ":2379/version"));
        // The clients reconnect with a backoff, and must meet the member while it is alone.
        await().during(Duration.ofSeconds(15)).atMost(TestHost.PATIENCE).failFast(() -> assertRunning(waiting))
                .until(() -> true);
        servers.stream().skip(1).forEach(this::startServer);
        servers.forEach(this::awaitReady);

        endWaiting(waiting);
    }

    @Test
    void etcdsClientsKeepWaitingWhenTheirMemberIsCutOff() throws Exception {
        startServersAndAgents();
        List<Program> waiting = startWaiting("");
        TestHost cutOff = server(
                json(first.curl("-u", "admin:" + token, "localhost:2379/v2/stats/self")).required("name").asString());

        servers.stream().filter(other -> other != cutOff)
                .forEach(other -> cutOff.run(words("iptables -A INPUT -j DROP -s " + other.address())));

        endWaiting(waiting);
        for (String line : List.of("--endpoints=http://localhost:2379 endpoint status", "endpoint status --cluster",
                "--endpoints=http://127.0.0.1:2379 endpoint hashkv")) {
            assertThat(first.run(etcdctl(3, line))).contains("http://");
        }
    }

    /** Starts {@code watch}, {@code lock} and {@code elect} with each of the options. Each waits for its own key. */
    private List<Program> startWaiting(String... options) {
        List<Program> waiting = new ArrayList<>();
        for (String option : options) {
            for (String command : List.of("watch %s/0", "lock --ttl=600 %s", "elect %s proposal")) {
                String name = "waiting" + waiting.size();
                eventually(() -> second.run(etcdctl(3, "put " + name + "/0 held")));
                Program program = first.start(etcdctl(3, option + command.formatted(name)));
                waiting.add(program);
                eventually(() -> {
                    if (command.startsWith("watch")) {
                        second.run(etcdctl(3, "put " + name + "/0 held"));
                        assertThat(program.output()).contains("held");
                    } else {
                        assertThat(second.run(etcdctl(3, "get --prefix --keys-only " + name)).split("\\s+")).hasSize(2);
                    }
                });
            }
        }
        return waiting;
    }

    private static void assertRunning(List<Program> programs) {
        assertThat(programs)
                .allSatisfy(program -> assertThat(program.process().isAlive()).as(program::output).isTrue());
    }

    private void endWaiting(List<Program> waiting) {
        for (int i = 0; i < waiting.size(); i++) {
            String name = "waiting" + i;
            eventually(() -> second.run(etcdctl(3, "--command-timeout=5s del " + name + "/0")));
            // A lock and an election print the key that they now hold.
            waiting.get(i).awaitOutput(i % 3 == 0 ? "DELETE\n" + name : name + "/");
        }
    }

    private void startServersAndAgents() throws Exception {
        consul = Tools.requireFromConda("consul", "consul");
        Stream.of("etcdctl", "curl").forEach(Tools::require);
        jar = System.getProperty("roster.server.jar", SampleProcess.jar("registry-server").toString());
        network = new PodNetwork(directory.resolve("network"));
        for (String name : List.of("m1", "m2", "m3", "first", "second")) {
            hosts.add(new TestHost(network, name, directory));
        }
        servers.addAll(hosts.subList(0, 3));
        first = hosts.get(3);
        second = hosts.get(4);
        Program certificates = first.startJava(Stream.concat(
                Stream.of(Path.of("../bin/lib/MemberCertificates.java").toAbsolutePath().toString(),
                        directory + "/tls"),
                servers.stream().map(TestHost::address)).toArray(String[]::new));
        assertThat(certificates.process().waitFor()).as(certificates::output).isZero();
        Files.writeString(directory.resolve("password"), PASSWORD);

        servers.forEach(this::startServer);
        servers.forEach(this::awaitReady);
        Stream.of(first, second).map(this::startAgent).toList()
                .forEach(agent -> agent.awaitOutput("The agent serves http"));
        eventually(() -> token = json(api("POST", "tokens", "{'description':'fleet','role':'application'}"))
                .required("secret").asString());
        Stream.of(first, second).forEach(host -> host.environment.put("CONSUL_HTTP_TOKEN", token));
    }

    private void startServer(TestHost server) {
        String tls = directory + "/tls/";
        roster.put(server, server.startJava("-Xmx512m", "-jar", jar, "--server.address=0.0.0.0",
                "--roster.data-dir=data", "--roster.protocol.enabled=consul,etcd",
                "--roster.security.admin-password-file=" + directory + "/password",
                "--server.ssl.certificate=" + tls + "tls.crt",
                "--server.ssl.certificate-private-key=" + tls + "tls.key",
                "--roster.cluster.member=" + server.name(), "--roster.cluster.bind-address=0.0.0.0",
                "--roster.cluster.tls.certificate=" + tls + "tls.crt", "--roster.cluster.tls.ca=" + tls + "ca.crt",
                "--roster.cluster.tls.private-key=" + tls + "tls.key", "--roster.cluster.members=" + servers.stream()
                        .map(one -> one.name() + "=" + one.address() + ":7401").collect(Collectors.joining(","))));
    }

    private void awaitReady(TestHost server) {
        Program member = roster.get(server);
        await().atMost(TestHost.PATIENCE).pollInterval(Duration.ofSeconds(1))
                .failFast(() -> assertThat(member.process().isAlive()).as(member::output).isTrue())
                .untilAsserted(() -> first.curl("--cacert", directory + "/tls/ca.crt",
                        "https://" + server.address() + ":7400/actuator/health/readiness"));
    }

    /** The second agent also listens on its network address, as it would for containers. */
    private Program startAgent(TestHost host) {
        List<String> arguments = new ArrayList<>(List.of("-Xmx384m", "-jar", jar, "agent",
                "--roster.agent.consul.enabled=true", "--roster.agent.etcd.enabled=true",
                "--roster.agent.ca-file=" + directory + "/tls/ca.crt", "--roster.agent.servers=" + servers.stream()
                        .map(server -> "https://" + server.address() + ":7400").collect(Collectors.joining(","))));
        if (host == second) {
            arguments.add("--roster.agent.address=0.0.0.0");
        }
        roster.put(host, host.startJava(arguments.toArray(String[]::new)));
        return roster.get(host);
    }

    /** Two generations of the client, with the same name and port, and so with the same service ID. */
    private void startApplications() throws IOException {
        List<Program> started = new ArrayList<>();
        for (TestHost host : List.of(first, second)) {
            classPaths.put(host, new Application(Application.Clients.CONSUL, host == first ? "4.1" : "3.5")
                    .compile(host.directory()));
            // The client waits for its four prefixes in turn, by default 55 s each, and notices a change only in that turn.
            started.add(startApplication(host, "branch", "--spring.config.import=consul:",
                    "--spring.cloud.consul.config.watch.wait-time=10"));
        }
        started.forEach(application -> application.awaitOutput(" running for "));
        for (TestHost host : List.of(first, second)) {
            eventually(() -> assertThat(host.curl("localhost:8080/instances/branch")).isEqualTo("2"));
            assertThat(host.curl("localhost:8080/call/branch")).isEqualTo("Hello Bonn");
            assertThat(consul(host, "catalog services -node=" + node(host))).isEqualTo("branch");
        }
    }

    private Program startApplication(TestHost host, String name, String... settings) {
        return host.startJava(Stream.concat(Stream.of("-Xmx256m", "-cp", classPaths.get(host), "branch.Branch",
                "--spring.application.name=" + name, "--spring.cloud.consul.config.acl-token=" + token,
                "--spring.cloud.consul.discovery.acl-token=" + token,
                "--spring.cloud.consul.discovery.prefer-ip-address=true",
                "--spring.cloud.consul.discovery.query-passing=true"), Stream.of(settings)).toArray(String[]::new));
    }

    /** The first agent's own port is on loopback alone, so no server could check it. */
    private void registerChecksOfLoopback() throws IOException {
        Files.writeString(first.directory().resolve("local.json"), """
                {"service": {"name": "local", "port": 7400,
                  "check": {"http": "http://localhost:7400/actuator/health", "interval": "2s"}}}""");
        consul(first, "services register local.json");
        Stream.of(first, second).forEach(host -> consul(host, "services register -name=plain -port=80"));

        eventually(() -> assertThat(passing("local")).containsExactly(first.address()));
        assertThat(passing("plain")).containsExactlyInAnyOrder(first.address(), second.address());
        assertThat(consul(second, "catalog nodes -service=local")).contains(node(first)).doesNotContain(node(second));

        consul(first, "services deregister -id=plain");
        assertThat(passing("plain")).containsExactly(second.address());
        consul(first, "services register -name=plain -port=80");
    }

    /** The first host calls the second one's agent as a container would. The link-local address is its own. */
    private void checkGuards() {
        String agent = second.address();
        assertThat(network.accepts(first.address(), 8500) || network.accepts(first.address(), 2379)).isFalse();
        String denial = "accepts requests without credentials only on loopback";
        for (List<String> command : List.of(words(consul + " catalog services -token= -http-addr=" + agent + ":8500"),
                words("env ETCDCTL_API=3 etcdctl --endpoints=" + agent + ":2379 get x"),
                words("curl --silent " + agent + ":2379/v2/keys"))) {
            first.start(Stream.concat(Stream.of("env", "-u", "CONSUL_HTTP_TOKEN"), command.stream()).toList())
                    .awaitOutput(denial);
        }
        first.run(etcdctl(3, "--endpoints=" + agent + ":2379 put guarded yes"));

        second.run(words("ip address add 169.254.7.7/32 dev lo"));
        assertThat(second.curl("169.254.7.7:7400/actuator/health")).contains("status");
        String check = "{'Name':'guarded','ID':'%s','Check':{'TCP':'%s:7400','Interval':'1s'}}".replace('\'', '"');
        String register = ":8500/v1/agent/service/register?token=" + token;
        first.curl("-XPUT", agent + register, "-d", check.formatted("remote-loopback", "localhost"));
        first.curl("-XPUT", agent + register, "-d", check.formatted("remote-network", agent));
        second.curl("-XPUT", "localhost" + register, "-d", check.formatted("link-local", "169.254.7.7"));

        eventually(() -> assertThat(ask("health/checks/guarded").valueStream()
                .map(one -> one.path("ServiceID").asString() + ": " + one.path("Output").asString()))
                .containsExactlyInAnyOrder("remote-loopback: checks may not call localhost",
                        "remote-network: connected to port 7400", "link-local: checks may not call 169.254.7.7"));
    }

    /** It has no token of its own, so it reports again once a caller has sent the one that registered its services. */
    private void restartSecondAgent() {
        roster.get(second).kill();
        startAgent(second).awaitOutput("The agent serves http").awaitOutput("service:branch of the instance");
        eventually(() -> assertThat(second.curl("localhost:8080/instances/branch")).isEqualTo("2"));
        eventually(() -> assertThat(second.curl("localhost:7400/actuator/health")).contains("\"UP\""));
        eventually(() -> assertThat(passing("branch")).containsExactlyInAnyOrder(first.address(), second.address()));
    }

    /** Changes a key by each version of the API until its watch reports that: a watch takes a moment to begin. */
    private void awaitChange(String value, Program watch2, Program watch3) {
        eventually(() -> {
            second.run(etcdctl(3, "put /fleet/state " + value));
            second.run(etcdctl(2, "set /fleet/state " + value));
            assertThat(watch3.output()).contains(value);
            assertThat(watch2.output()).contains(value);
        });
    }

    /** Makes the server that has the first host's watches the leader, so that its end forces a failover too. */
    private TestHost killLeaderThatServesEtcd() {
        String member = json(first.curl("-u", "admin:" + token, "localhost:2379/v2/stats/self")).required("name")
                .asString();
        eventually(() -> {
            if (!json(api("GET", "cluster", "")).path("leader").asString().equals(member)) {
                api("PUT", "cluster/leader", "{'id':'" + member + "'}");
            }
            assertThat(json(api("GET", "cluster", "")).path("leader").asString()).isEqualTo(member);
        });
        roster.get(server(member)).kill();
        return server(member);
    }

    private TestHost server(String name) {
        return servers.stream().filter(server -> server.name().equals(name)).findFirst().orElseThrow();
    }

    private String api(String method, String path, String body) {
        return first.curl("-u", "admin:" + PASSWORD, "-X" + method, "-HContent-Type:application/json", "-d",
                body.replace('\'', '"'), "localhost:7400/api/v1/" + path);
    }

    private JsonNode ask(String path) {
        return json(first.curl("-HX-Consul-Token:" + token, "localhost:8500/v1/" + path));
    }

    private List<String> passing(String service) {
        return ask("health/service/" + service + "?passing").valueStream()
                .map(entry -> entry.at("/Node/Address").asString()).toList();
    }

    private List<String> checks(String path) {
        return ask(path).valueStream()
                .map(check -> check.path("CheckID").asString() + " " + check.path("Status").asString()).toList();
    }

    private String consul(TestHost host, String line) {
        return host.run(words(consul + " " + line));
    }

    /** The token serves as the password: a busy server rejects several real passwords at once. */
    private List<String> etcdctl(int api, String line) {
        return words("env ETCDCTL_API=" + api + " etcdctl "
                + (api == 2
                        ? "--timeout=30s --total-timeout=30s --username=admin:"
                        : "--dial-timeout=30s --command-timeout=30s --user=admin:")
                + token + " " + line);
    }

    private static String node(TestHost host) {
        return host.address().replace('.', '-');
    }

    private static List<String> words(String line) {
        return List.of(line.split(" "));
    }

    private static JsonNode json(String text) {
        return JsonMapper.shared().readTree(text);
    }

    private static void eventually(ThrowingRunnable assertion) {
        await().atMost(Duration.ofMinutes(2)).pollDelay(Duration.ZERO).pollInterval(Duration.ofSeconds(1))
                .untilAsserted(assertion);
    }
}
